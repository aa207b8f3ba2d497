package bench

import (
	"cmp"
	"slices"

	"lockcheck/checker/report/phrase"
	"lockcheck/checker/request"
	"lockcheck/specs"
)

// workload is a check with known counts.
type workload struct {
	name  string
	check check
	known specs.Expect
	long  bool // not in a usual run: with --all if it is large, or by its name
}

// check says what is checked.
type check struct {
	Protocol string
	request.Request
}

// references are the sizes of the reference system. Independent checkers found
// the same numbers of states.
var references = []struct {
	clients, rounds     string
	symmetry            bool
	states, transitions int64
	depth               int
	long                bool
}{
	{"2", "2", false, 717, 2_220, 14, true}, // for tests
	{"3", "2", false, 29_787, 138_924, 21, true},
	{"3", "4", false, 1_091_225, 5_612_700, 39, false},
	{"1", "300", false, 271_801, 542_700, 901, false},
	{"5", "2", true, 1_047_645, 8_138_825, 35, false},
	{"4", "3", false, 28_688_032, 191_400_624, 40, true},
	{"3", "8", false, 51_946_641, 281_349_720, 75, true},
	{"5", "2", false, 117_706_173, 934_016_550, 35, true},
}

// Of each protocol, bench knows the row of expected.yaml that has most states.
// Those with minLarge are run with --all, and the ones among them that have
// at most maxQuick also without.
const (
	minLarge = 170_000
	maxQuick = 300_000
)

// allRows returns all rows, the reference system first, then the protocols
// by falling number of states.
func allRows() ([]workload, error) {
	var rows []workload
	for _, r := range references {
		name := "lease-" + r.clients + "-" + r.rounds
		if r.symmetry {
			name += "-symmetry"
		}
		rows = append(rows, workload{
			name:  name,
			check: check{"lease", request.Request{Params: map[string]string{"clients": r.clients, "rounds": r.rounds}, NoSymmetry: !r.symmetry, NoRanks: true}},
			known: specs.Expect{Verdict: "safe", States: r.states, Transitions: r.transitions, Depth: r.depth},
			long:  r.long,
		})
	}
	expected, err := specs.Expected()
	if err != nil {
		return nil, err
	}
	first := len(rows)
	for _, m := range expected {
		if len(m.Rows) == 0 {
			continue
		}
		x := slices.MaxFunc(m.Rows, func(a, b specs.Expect) int { return cmp.Compare(a.States, b.States) })
		rows = append(rows, workload{
			name:  m.Name,
			check: check{m.Name, request.Request{Faults: x.Faults, Params: x.Params, Properties: x.Properties}},
			known: x,
			long:  x.States < minLarge || x.States > maxQuick,
		})
	}
	slices.SortStableFunc(rows[first:], func(a, b workload) int { return cmp.Compare(b.known.States, a.known.States) })
	return rows, nil
}

// chooseRows returns the named rows, or else the default set.
func chooseRows(rows []workload, names []string, all bool) ([]workload, error) {
	var chosen []workload
	for _, name := range names {
		i := slices.IndexFunc(rows, func(r workload) bool { return r.name == name })
		if i < 0 {
			return nil, phrase.Unknown("row", name, rowNames(rows))
		}
		chosen = append(chosen, rows[i])
	}
	if len(names) > 0 {
		return chosen, nil
	}
	for _, r := range rows {
		if !r.long || all && r.known.States >= minLarge {
			chosen = append(chosen, r)
		}
	}
	return chosen, nil
}

func rowNames(rows []workload) []string {
	var names []string
	for _, r := range rows {
		names = append(names, r.name)
	}
	return names
}

func (c *check) command() string { return "lockcheck check " + c.Command(c.Protocol) }
