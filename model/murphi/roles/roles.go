// Package roles finds the rules, durations and variables of a model by what they are for.
// docs/reference/language.md defines the roles, and specs/README.md those of the library.
//
// It supports lockcheck's own packages and is no part of the API: any release may change it.
package roles

import (
	"maps"
	"slices"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// AsLibrary is the role of a copy's expiry that comes no later than the takeover of the library's original.
const AsLibrary = "as-library"

// conventional lists the names that imply a role in a model that gives that role to nothing.
var conventional = map[string][]string{
	"acquire": {"Acquire", "Ask"}, "expire": {"Expire", "EndSession"}, "write": {"Write"},
	"deliver": {"Apply", "Refuse"}, "accept": {"Apply"}, "reject": {"Refuse"}, "read": {"Serve"},
	"stall": {"Pause", "Freeze"}, "resume": {"Resume", "Thaw"}, "validity": {"TimeUp", "TimeUpLater"},
	"renew": {"Renew", "Heartbeat", "SendKeepAlive", "Refresh"},

	"phase": {"phase"}, "down": {"away"},

	"lease":     {"TTL", "SESSION_TIMEOUT", "LEASE", "LEASE_DURATION", "LOCK_AT_MOST_FOR", "SESSION_TTL", "STALE"},
	"max-pause": {"MAX_PAUSE"}, "max-delay": {"MAX_DELAY"}, "max-jump": {"MAX_JUMP"}, "drift": {"DRIFT"},
}

// FlagImplies reports whether a parameter or duration has a role by the name of its flag alone.
func FlagImplies(flag, role string) bool {
	if flag == role {
		return true
	}
	names := conventional[role] // most roles have none
	return names != nil && slices.Contains(names, strings.ToUpper(strings.ReplaceAll(flag, "-", "_")))
}

// Flag returns the flag of the parameter or duration that has a role, or else
// of the one that is named after the role. It returns "" if there is none.
func Flag(m *syntax.Model, role string) (flag string) {
	foundByRole := false
	consider := func(name, declaredRole string) {
		hasRole := declaredRole == role
		// A part names its duration after the role. That yields to a model's own with the role.
		yields := name == role && foundByRole
		switch {
		case hasRole && !yields:
			flag = name
			foundByRole = true
		case flag == "" && FlagImplies(name, role):
			flag = name
		}
	}

	for _, item := range m.Items {
		if constant, ok := item.(*syntax.ConstDecl); ok && constant.Param != nil {
			consider(constant.Param.Flag, constant.Role)
		}
	}
	for _, duration := range m.Head.Durations {
		consider(duration.Flag(), duration.Role)
	}
	return flag
}

// DurationFlag returns the flag of the duration with a role, or "".
func DurationFlag(m *syntax.Model, role string) (flag string) {
	for _, d := range m.Head.Durations {
		if d.Role == role {
			return d.Flag()
		}
		if flag == "" && d.Role == "" && slices.Contains(conventional[role], d.Name) {
			flag = d.Flag()
		}
	}
	return flag
}

// Rules returns the rules with a role. The model need not be type-checked.
func Rules(m *syntax.Model, role string) []*syntax.Rule {
	var declared, named []*syntax.Rule
	syntax.InspectRules(m.Items, nil, func(r *syntax.Rule, _ []*syntax.Quantifier) {
		if r.HasRole(role) {
			declared = append(declared, r)
		} else if slices.Contains(conventional[role], r.Name) {
			named = append(named, r)
		}
	})
	if declared == nil {
		return named
	}
	return declared
}

// Variable returns the path without indices of a variable with a role, or "".
func Variable(m *syntax.Model, role string) (path string) {
	vars := Declarations(m)
	for _, p := range slices.Sorted(maps.Keys(vars)) {
		if d := vars[p]; d.Role == role {
			return p
		} else if path == "" && d.Role == "" && slices.Contains(conventional[role], d.Name) {
			path = p
		}
	}
	return path
}

// AddConventional annotates the rules, durations and variables of a plan's model.
func AddConventional(m *syntax.Model) {
	vars, used := Declarations(m), map[string]bool{}
	for _, d := range vars {
		used[d.Role] = true
	}
	for role, names := range conventional {
		for _, r := range Rules(m, role) {
			if !r.HasRole(role) {
				r.Ann.Roles = append(r.Ann.Roles, role)
			}
		}
		for _, d := range m.Head.Durations {
			if d.Flag() == DurationFlag(m, role) {
				d.Role = role
			}
		}
		for _, d := range vars {
			if !used[role] && d.Role == "" && slices.Contains(names, d.Name) {
				d.Role = role
			}
		}
	}
}

// Declarations returns the variables and their fields by path without indices.
func Declarations(m *syntax.Model) map[string]*syntax.VarDecl {
	all := map[string]*syntax.VarDecl{}
	var add func(prefix string, vars []*syntax.VarDecl)
	add = func(prefix string, vars []*syntax.VarDecl) {
		for _, d := range vars {
			all[prefix+d.Name] = d
			t := d.Type
			for t.Elem != nil {
				t = t.Elem
			}
			add(prefix+d.Name+".", t.Fields)
		}
	}
	add("", m.Vars)
	return all
}
