package plan

import "lockcheck/checker"

// ThirdClient returns the variation with three clients, and whether the plan has two only by default.
func (p *Plan) ThirdClient() (three checker.Variation, isHidden bool) {
	flag := p.FlagOf("clients")
	three = checker.Variation{Params: map[string]string{flag: "3"}, Flags: "--" + flag + " 3", Keep: "--" + flag + " 2"}
	return three, p.Settings.Params[flag] == "2" && !p.Given(flag) && p.Variant[flag] == ""
}
