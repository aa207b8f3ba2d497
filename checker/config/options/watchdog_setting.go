package options

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"lockcheck/checker/config/configfile"
	"lockcheck/specs"
)

// A setting of a [specs.Watchdog] can stand in the client's constructor, in each call, or in an
// object that reaches either. This file finds the worst value that a selected lock gets.

// A number is a value of such a setting, or its default.
type number struct {
	value     float64
	at        candidate
	name      string // of the setting
	isUnknown bool   // value is the worst that it can be
}

func (n number) isInFile() bool { return n.at.Setting != nil }

func (n number) origin() string { return n.at.place() + ": " + n.name + " " + n.at.Value }

// isHidden reports whether the number is among a client's options that the file does not show.
func (n number) isHidden() bool { return n.isInFile() && n.at.Kind == configfile.Call }

// A worstCase has the worst value that some lock surely gets, and the worst that one may get.
type worstCase struct{ sure, possible number }

func (r worstCase) isOpen() bool { return r.sure.value != r.possible.value }

// A direction says which values of a setting are worse for the holder.
type direction float64

const highest, lowest direction = 1, -1

// worst returns the first of the worst numbers, of which there must be one.
func (d direction) worst(all []number) number {
	return slices.MaxFunc(all, func(a, b number) int { return cmp.Compare(a.value*float64(d), b.value*float64(d)) })
}

func (v *view) readNumber(setting specs.NumberSetting, worse direction) worstCase {
	ofClients, ofCalls, elsewhere := v.numbersOf(setting, worse)
	inForce := ofCalls
	if someLockInherits := len(ofCalls) < max(1, len(v.selectedLocks)); someLockInherits {
		inForce = slices.Concat(inForce, ofClients, v.hiddenNumbers(slices.Concat(ofClients, elsewhere), worse))
		if len(ofClients) < max(1, len(flatMapped(v.files, v.clients))) {
			inForce = append(inForce, number{value: setting.Default})
		}
	} else {
		elsewhere = nil
	}

	known := slices.DeleteFunc(slices.Clone(inForce), func(n number) bool { return n.isUnknown })
	if len(known) == 0 {
		known = []number{{value: setting.Default}}
	}
	return worstCase{sure: worse.worst(known), possible: worse.worst(slices.Concat(inForce, elsewhere))}
}

// numbersOf returns the values of a setting that clients and the selected calls get, and those of
// other objects, which may reach them.
func (v *view) numbersOf(setting specs.NumberSetting, worse direction) (ofClients, ofCalls, elsewhere []number) {
	for c := range v.candidates {
		if !strings.HasSuffix(Fold(c.Key.Name), Fold(setting.Name)) || !v.isNumberInEffect(c) {
			continue
		}
		n := numberOf(c, worse)
		n.name, v.readFiles[c.in] = setting.Name, true
		isOfClient := strings.Contains(Fold(c.Key.String()), Fold(v.watchdog.Client))
		isLocalVariable := c.in.Code && len(c.Key.Names()) == 1
		switch call, isInCall := v.callWith(c); {
		case isInCall && slices.ContainsFunc(v.selectedLocks, func(l lock) bool { return l.LockCall == call }):
			ofCalls = append(ofCalls, n)
		case isInCall, isLocalVariable: // a variable counts where an object has it
		case isOfClient, !setting.Generic:
			ofClients = append(ofClients, n)
		case Fold(c.Key.Name) == Fold(setting.Name):
			elsewhere = append(elsewhere, n)
		}
	}
	return ofClients, ofCalls, elsewhere
}

// hiddenNumbers returns the worst value for each client whose options its file does not show, unless it
// writes this setting out, or another file has it.
func (v *view) hiddenNumbers(shown []number, worse direction) (hidden []number) {
	for _, f := range v.files {
		for _, creation := range v.clients(f) {
			supplies := func(n number) bool { return n.at.in != f || n.at.Creation == creation && n.at.Spread == 0 }
			if creation.HidesOptions && !slices.ContainsFunc(shown, supplies) {
				hidden = append(hidden, numberOf(candidate{located: located{&creation.Setting, f}, match: match{keys: 1}}, worse))
			}
		}
	}
	return hidden
}

// isNumberInEffect ignores the selection, because a client's settings stand apart from its locks.
func (v *view) isNumberInEffect(c candidate) bool {
	hasValue := c.Kind != configfile.Collection && c.Kind != configfile.Mention && c.Kind != configfile.Call && !c.Null && !c.Empty
	return hasValue && slices.ContainsFunc(v.views, func(w *view) bool { return w.inEffect(c.located) })
}

func numberOf(c candidate, worse direction) number {
	value, err := strconv.ParseFloat(strings.ReplaceAll(c.Value, "_", ""), 64)
	switch isKnown := c.Kind == configfile.Literal && err == nil && !math.IsNaN(value); {
	case !isKnown:
		return number{value: max(0, math.Inf(int(worse))), at: c, isUnknown: true}
	case value == -1 && worse == highest: // a count without a limit
		value = math.Inf(1)
	}
	return number{value: max(0, value), at: c}
}

// callWith returns the lock call that has a setting among its arguments, if one does.
func (v *view) callWith(c candidate) (call *configfile.LockCall, found bool) {
	for _, l := range v.locks {
		hasSetting := l.in == c.in && c.Key.Parent != nil && c.Key.Parent.Name == l.Key.Name && l.Line <= c.Line
		if hasSetting && (call == nil || l.Line > call.Line) {
			call = l.LockCall
		}
	}
	return call, call != nil
}

// clients returns the places at which a file creates one.
func (v *view) clients(f *file) []*configfile.Creation {
	return filter(f.Creations, func(creation *configfile.Creation) bool {
		return strings.HasSuffix(creation.Key.Name, v.watchdog.Client)
	})
}
