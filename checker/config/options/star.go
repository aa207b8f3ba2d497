package options

import (
	"math"
	"math/big"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"lockcheck/checker/config/configfile"
	"lockcheck/model/textfile"
)

// Python's "from local import *" replaces each earlier global that the module has too, as Django's
// local settings do. This file finds the values that the options then get.

// findModule returns the file of a module that a Python file imports, or "". The program's root is the
// working directory, or a folder at or above the file.
func findModule(importer, module string) string {
	relative := strings.TrimLeft(module, ".")
	names := strings.Split(relative, ".")
	dirs := []string{filepath.Dir(importer)}
	if dots := len(module) - len(relative); dots > 0 {
		dirs[0] = filepath.Join(dirs[0], strings.Repeat("../", dots-1))
	} else {
		for range names[1:] {
			dirs = append(dirs, filepath.Join(dirs[len(dirs)-1], ".."))
		}
		dirs = append(dirs, ".")
	}

	for _, dir := range dirs {
		stem := filepath.Join(dir, filepath.Join(names...))
		for _, name := range []string{filepath.Join(stem, "__init__.py"), stem + ".py"} {
			if textfile.IsRegular(importer) && textfile.IsRegular(name) {
				return name
			}
		}
	}
	return ""
}

// globalsOf returns the top-level assignments that give a setting its value: its own, or those of its constants.
func (c candidate) globalsOf() (all []*configfile.Setting) {
	for i := range c.in.Settings {
		s := &c.in.Settings[i]
		holdsIt := c.Key.Within(s.Key) && (s.Binding != configfile.Undeclared || s.Kind == configfile.Collection)
		if (holdsIt || slices.Contains(c.uses(), s.Key)) && len(s.Address.Names()) == 1 {
			all = append(all, s)
		}
	}
	return all
}

// firstReplaceable returns the first line of a script or module whose value a file that it then loads can replace.
func (v *view) firstReplaceable(f *file) int {
	first := math.MaxInt
	for _, c := range v.valuesIn(f) {
		switch {
		case f.Code:
			for _, global := range c.globalsOf() {
				first = min(first, global.Line)
			}
		case c.Variable != "":
			return 0
		default:
			first = min(first, c.Line)
		}
	}
	return first
}

// valuesIn returns the settings of a file that the result is about, or that another lock has.
func (v *view) valuesIn(f *file) []candidate {
	all := slices.Clone(v.kept)
	for _, l := range v.selectedLocks {
		if v.otherLeases[l.key] {
			all = append(all, v.leases[l.key])
		}
	}
	all = slices.DeleteFunc(v.inForce(all), func(c candidate) bool { return c.in != f })
	return all[:min(len(all), maxValues)]
}

// imported returns the values that the options get from a module, at their places there.
func (v *view) imported(directive candidate, module *reader) (all []candidate) {
	own := v.valuesIn(directive.in)
	for _, c := range own {
		all = append(all, c.replacedBy(module.files[0], directive.Line)...)
	}
	for _, c := range module.named {
		isSet := slices.ContainsFunc(v.kept, func(d candidate) bool { return subjectOf(d) == subjectOf(c) })
		if isGlobal := len(c.Address.Names()) == 1; isGlobal && !isSet && v.selectedLocks == nil {
			all = append(all, c)
		}
	}
	return all
}

// replacedBy returns the values that a setting gets if a module replaces the globals above a line.
func (c candidate) replacedBy(module *file, line int) (all []candidate) {
	replaced := 0
	for _, global := range c.globalsOf() {
		others := module.settingsNamed(global.Address)
		if global.Line > line || others == nil {
			continue
		}
		replaced++

		old := global
		if global.Kind == configfile.Collection {
			old = c.Setting
			if inside := module.settingsNamed(c.Address); inside != nil {
				others = inside
			}
		}
		for _, other := range others {
			s := *other
			s.Value = scaled(c.Value, old.Value, other.Value)
			// A sum, or a product of two replaced constants, is in proportion to neither.
			isProportional := c.Value == old.Value || c.Expression != nil && !strings.ContainsAny(c.Expression.Text, "+-")
			if s.Value == "" || !isProportional || replaced > 1 {
				s.Kind, s.Value = configfile.Computed, ""
			}
			changed := c
			changed.located, changed.keys, changed.replacesGlobal = located{&s, module}, 1, true
			all = append(all, changed)
		}
	}
	return all
}

// settingsNamed returns those with the same address as another file's.
func (f *file) settingsNamed(address *configfile.Key) (all []*configfile.Setting) {
	for i := range f.Settings {
		if s := &f.Settings[i]; s.Address.Name == address.Name && s.Address.String() == address.String() && len(all) < maxChoices {
			all = append(all, s)
		}
	}
	return all
}

// scaled returns a value in proportion to a constant that changes from one text to another, or "".
func scaled(value, from, to string) string {
	if value == from {
		return to
	}
	number, unit := splitUnit(value)
	before, after := amountOf(from), amountOf(to)
	if number == nil || before == nil || after == nil || before.Sign() == 0 || isNumber(from) != isNumber(to) {
		return ""
	}
	number.Mul(number, after.Quo(after, before))
	digits, isExact := number.FloatPrec()
	if !isExact {
		return ""
	}
	return number.FloatString(digits) + unit
}

func splitUnit(value string) (number *big.Rat, unit string) {
	digits := strings.TrimRight(value, "dhmnsu")
	if !isNumber(digits) {
		return nil, ""
	}
	number, _ = new(big.Rat).SetString(digits)
	return number, value[len(digits):]
}

// amountOf returns a number, the nanoseconds of a duration, or nil.
func amountOf(text string) *big.Rat {
	if d, err := time.ParseDuration(text); err == nil {
		return big.NewRat(int64(d), 1)
	}
	number, unit := splitUnit(text)
	if unit != "" {
		return nil
	}
	return number
}
