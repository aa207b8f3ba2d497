package text

import (
	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/out/internal/describe"
)

// limitHints says how to get past each kind of limit that can end a search early.
var limitHints = map[string]string{
	checker.LimitStates:      "raise --max-states",
	checker.LimitDepth:       "raise --max-depth",
	checker.LimitMemory:      "raise --memory",
	checker.LimitDisk:        "free disk space, or use --run-dir on another disk",
	checker.LimitTime:        "raise --timeout",
	checker.LimitUnsupported: "check a fixed number of clients, or see docs/reference/proofs.md",
	checker.LimitAbstraction: "prove fewer properties with --property, or see docs/reference/proofs.md",
	checker.LimitTokens:      "use --ranks on to check any number of tokens",
}

// goLimitHints are the limitHints of a Go model.
var goLimitHints = map[string]string{
	checker.LimitStates: "raise verify.MaxStates",
	checker.LimitDepth:  "raise Request.MaxDepth",
	checker.LimitMemory: "raise Request.Memory",
	checker.LimitDisk:   "free disk space",
	checker.LimitTime:   "raise verify.Timeout, or the context's deadline",
}

// pastLimit says what to do about a search that stopped at a limit.
func (p *printer) pastLimit(r *report.Report) {
	kind := r.Result.Limit.Kind
	a := r.Alternatives
	if a != nil && a.Exact != "" {
		p.command("Check", describe.CheckCommand(r, a.Exact))
		if kind == checker.LimitUnsupported { // its hint says no more
			return
		}
	}
	p.field("Next", describe.Setting(r, limitHints[kind], goLimitHints[kind]))
	if a == nil {
		return
	}
	if a.Smaller != "" {
		p.command("Smaller", describe.CheckCommand(r, a.Smaller))
	}
	if a.Proof != "" {
		p.command("Prove", "lockcheck prove "+describe.Spell(r, a.Proof))
	}
	if a.RunDir {
		p.field("Resume", "with --run-dir DIR, --resume continues a search that has stopped")
	}
}
