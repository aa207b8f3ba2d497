package verify

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/request"
	"lockcheck/model/murphi"
	"lockcheck/model/murphi/syntax"
)

type (
	// Request says what to check about a target. The zero value requests the
	// target's default faults and properties, arbitrary timing and no limits.
	//
	// Its fields are the flags of lockcheck check, such as Faults, Pause, Outage, Properties,
	// Fencing and ConfigFiles, with the protocol's own in Params. Each [Option] sets one.
	// [request.Request] describes them.
	Request = request.Request
	// Limits say how far a search goes and which resources it may use.
	Limits = request.Limits
	// Progress reports how far a search has come.
	Progress = request.Progress
	// ConfigFile is a deployed file or source code with a product's options.
	ConfigFile = request.ConfigFile
)

// validate rejects invalid limits and combinations, whatever the model.
func validate(r *Request) error {
	invalid := func(flag, message string) error { return &RequestError{Flag: flag, Err: errors.New(message)} }
	switch {
	case min(r.MaxStates, r.Workers, r.Memory, int64(r.Timeout)) < 0 || r.MaxDepth != nil && *r.MaxDepth < 0:
		return invalid("", "a limit must not be negative")
	case r.Next < 0 || r.Next > checker.MostNext:
		return invalid("next", fmt.Sprintf("--next must be from 0 to %d", checker.MostNext))
	case r.Timed && r.Deadlock != nil && *r.Deadlock != checker.DeadlockOff:
		return invalid("deadlock", fmt.Sprintf("--deadlock %s: deadlock detection needs --timing any", r.Deadlock))
	case r.Timed && (r.RunDir != "" || r.Resume):
		return invalid("run-dir", "--run-dir and --resume are for --timing any: a timed search stays in memory")
	case r.Timed && (r.AllShortest || r.Next > 0):
		return invalid("all-shortest", "--all-shortest and --next are for --timing any: a timed trace has infinitely many timings")
	case r.HasRequirements() && (r.Cover != "" || r.Prove || r.RunDir != "" || r.AllShortest || r.Next > 0):
		return refuseRequirements(r, "--cover, --prove, --run-dir, --all-shortest or --next")
	case r.Resume && r.RunDir == "":
		return invalid("resume", "--resume needs --run-dir, the directory of the search")
	}
	return cmp.Or(validateProof(r), validateFair(r), validateAnyClients(r))
}

// normalize respells the variant and parameter values as the model does.
func normalize(r *Request, m *murphi.Model) {
	var variants []string
	for _, v := range m.Head.Variants {
		variants = append(variants, v.Name)
	}
	r.Variant, r.Params = respell(r.Variant, variants), maps.Clone(r.Params)
	for _, info := range murphi.Params(m) {
		if value, ok := r.Params[info.Flag]; ok {
			r.Params[info.Flag] = respell(strings.TrimSpace(value), info.Values)
		}
	}
}

// normalizePresets respells the values in a model's own variants and repairs.
func normalizePresets(m *murphi.Model) {
	var presets [][]syntax.ParamValue
	for _, repair := range m.Head.Repairs {
		presets = append(presets, repair.Params)
	}
	for _, v := range m.Head.Variants {
		presets = append(presets, v.Params)
	}
	for _, info := range murphi.Params(m) {
		for _, preset := range presets {
			for i, p := range preset {
				if p.Flag == info.Flag {
					preset[i].Value = respell(p.Value, info.Values)
				}
			}
		}
	}
}

// respell returns the known name that differs from name only in case and word
// separators, or name itself.
func respell(name string, known []string) string {
	if slices.Contains(known, name) {
		return name
	}
	folded := fold(name)
	for _, k := range known {
		if fold(k) == folded {
			return k
		}
	}
	return name
}

// fold turns " TTL fencing" and "ttl_fencing" into "ttl-fencing".
func fold(name string) string {
	return strings.Join(strings.Fields(strings.ReplaceAll(strings.ToLower(name), "_", " ")), "-")
}
