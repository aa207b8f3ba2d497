package murphi

import (
	"slices"

	"lockcheck/model/murphi/syntax"
)

// dropAssumptions removes those that the parameters make needless, so that no result assumes
// a step that they turn off.
func (c *configurer) dropAssumptions() {
	head := &c.model.Head
	isNeedless := func(text string) bool {
		proviso := head.ProvisoOf(text)
		return proviso != nil && c.hasParams(proviso.Params) == proviso.Unless
	}
	head.Assumes = slices.DeleteFunc(slices.Clone(head.Assumes), isNeedless)
	head.Untimed = slices.DeleteFunc(slices.Clone(head.Untimed), isNeedless)
}

func (c *configurer) hasParams(wanted []syntax.ParamValue) bool {
	differs := func(p syntax.ParamValue) bool { return c.settings.Params[p.Flag] != p.Value }
	return !slices.ContainsFunc(wanted, differs)
}
