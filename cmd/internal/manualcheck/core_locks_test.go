package manualcheck

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report/words"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/specs"
)

// coreCell is one verdict of docs/catalogue/core-locks.md, with its row's reason.
type coreCell struct{ protocol, fault, verdict, reason string }

func readCoreCells(t *testing.T) []coreCell {
	t.Helper()
	var cells []coreCell
	var header []string
	page := proofTable.ReplaceAllString(clitest.CataloguePage(t, "core-locks.md"), "")
	for line := range strings.Lines(page) {
		if !strings.HasPrefix(line, "| ") {
			continue
		}
		row := strings.Split(strings.Trim(line, "| \n"), " | ")
		if row[0] == "fault" {
			header = row
			continue
		}
		for i := 1; i < len(row)-1; i++ {
			cells = append(cells, coreCell{strings.Trim(header[i], "`"), row[0], row[i], row[len(row)-1]})
		}
	}
	return cells
}

// TestCoreLocks holds the core protocols to docs/catalogue/core-locks.md, whose
// verdicts come from the products' sources and are never generated.
func TestCoreLocks(t *testing.T) {
	cells := readCoreCells(t)
	if len(cells) != 5*16 {
		t.Errorf("found %d cells, want 16 for each of 5 protocols", len(cells))
	}
	checked := effort.NamedRows(t, cells, func(c coreCell) string { return c.protocol }, "ttl")
	namedProperty := regexp.MustCompile("\\(`([\\w-]+)`\\)")
	for _, c := range cells {
		entry, _ := specs.Find(c.protocol)
		if _, exempt := entry.NotApplicable[c.fault]; exempt != (c.verdict == "n/a") {
			t.Errorf("%s, %s: not applicable is %v, want %s", c.protocol, c.fault, exempt, c.verdict)
		}
		if c.verdict == "n/a" || !slices.Contains(checked, c) {
			continue
		}
		property := ""
		switch named := namedProperty.FindStringSubmatch(c.reason); {
		case c.verdict == "UNSAFE":
			property = "no-stale-write"
		case named != nil && c.verdict == words.HarmLabel(named[1]):
			property = named[1]
		case c.verdict != "SAFE":
			t.Fatalf("%v: want SAFE, UNSAFE, n/a, or the harm of the named property", c)
		}
		args, work := []string{c.protocol}, "--work"
		if c.protocol == "redlock" {
			args, work = append(args, "--nodes", "3"), "--max-hold"
		}
		switch c.fault {
		case "slow work": // longer than each default lease
			args = append(args, "--faults", "none", "--timing", "bounded", work, "80s")
		case "all": // deciding every property takes minutes
			if !effort.Includes(t, effort.Exhaustive) {
				continue
			}
			args = append(args, "--faults", "all", "--property", "no-stale-write")
			if c.verdict != "UNSAFE" {
				args = append(args, "--property", property)
			} else {
				args = append(args, "--first")
			}
		default:
			args = append(args, "--faults", c.fault)
		}
		clitest.ExpectViolation(t, args, property)
	}
}

// TestCoreProducts pairs each behaviour of a product with a control that lacks it.
func TestCoreProducts(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const (
		redsync = "redsync --nodes 3 --property grant-exclusion --first "
		late    = redsync + "--timing bounded --faults delay=1 --max-delay "
		stalled = "consul-go --lease 600s --timing bounded --faults pause=1 --max-pause "
		resent  = "shedlock-redis --timing bounded --faults loss=1 --property no-wrong-release"
		jump    = "redisson --timing bounded --faults clock-jump=1 --max-jump "
	)
	for _, c := range []struct{ args, violated string }{
		{"redis --faults clock-jump", "no-stale-write"},
		{jump + "19.9s", "no-stale-write"},
		{jump + "19.899s", ""},
		{"ttl-snowflake --generators 1 --backwards waits --faults clock-jump", "grant-exclusion"},
		{"python-etcd3 --faults clock-jump,restart,failover,stale-leader", ""},
		{"redisson --faults duplicate=1 --property recoverable", "recoverable"},
		{"redisson-fenced --faults loss", "recoverable"},
		{"redisson-fenced --faults loss --hold-count one-shot", ""},
		{resent, "no-wrong-release"},
		{resent + " --release compare", ""},
		{"spring-redis --release two-step --faults pause --property no-wrong-release", "no-wrong-release"},
		{"spring-redis --faults pause --property no-wrong-release", ""},
		{late + "400ms", "grant-exclusion"},
		{late + "399ms", ""},
		{late + "1s --value unique", ""},
		{redsync + "--faults partition", "grant-exclusion"},
		{redsync + "--faults partition --value unique", ""},
		{"node-redlock --nodes 3 --faults partition=1", "no-stale-write"},
		{"node-redlock --nodes 3 --faults partition=1 --check final", ""},
		{stalled + "5s", "no-stale-write"},
		{stalled + "4.999s", ""},
		{stalled + "120s --health-check off", ""},
		{"consul-go --faults clock-jump", ""},
		{"etcd --fair --faults none", ""},
		{"etcd --fair --faults none --wait cancels", "starvation-freedom"},
		{"etcd-go --faults stale-leader", "no-stale-write"},
		{"etcd-go --faults pause --guard reject-lower", ""},
	} {
		clitest.ExpectViolation(t, strings.Fields(c.args), c.violated)
	}
}
