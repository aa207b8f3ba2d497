package cli_test

import (
	"io"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
)

var coreModels = []string{"ttl", "ttl-fencing", "redlock-clock-jump", "zkqueue"}

func discardingEnv(stderr io.Writer) cli.Env {
	return cli.Env{Out: io.Discard, Err: stderr, Getenv: func(string) string { return "" }, Now: clitest.StoppedClock}
}

func TestSVGInAPipeNamesTheDotFormat(t *testing.T) {
	for _, c := range []struct {
		flags      string
		pipe, hint bool
	}{{"", true, true}, {"", false, false}, {"--format svg", true, false}, {"--what trace", true, false}, {"--quiet", true, false}} {
		var stderr strings.Builder
		env := discardingEnv(&stderr)
		env.OutPipe = c.pipe
		exit := cli.Main(strings.Fields("graph lease --guard none --rounds 1 "+c.flags), env)
		if exit != cli.ExitOK || strings.Contains(stderr.String(), "--format dot") != c.hint {
			t.Errorf("%+v: exit status %d: %q", c, exit, stderr.String())
		}
	}
}

func TestSidesHaveShortHeadingsAndAlignedSteps(t *testing.T) {
	sides := strings.Split(clitest.Run(t, "graph", "ttl", "ttl-fencing").Out, "<g transform")[1:]
	var middles [2][]float64
	for i, side := range sides {
		if n := strings.Count(side, `class="note `); n == 0 || n > 2 {
			t.Errorf("side %d has %d lines below its title", i, n)
		}
		for _, m := range regexp.MustCompile(`<rect class="box[^>]* y="(.*?)" width=".*?" height="(.*?)"`).FindAllStringSubmatch(side, -1) {
			y, _ := strconv.ParseFloat(m[1], 64)
			height, _ := strconv.ParseFloat(m[2], 64)
			middles[i] = append(middles[i], y+height/2)
		}
	}
	if len(middles[0]) < 13 || !slices.Equal(middles[0], middles[1]) {
		t.Errorf("the boxes are at\n%v and\n%v", middles[0], middles[1])
	}
}

// BenchmarkViews measures each view, without Graphviz, beside the check of its model. A view
// should take at most three times as long; for the timeline, as long as the timed check.
// A uses what it has read only nine steps later, but the response is not under way for that long.
func TestResponseToAReadIsAPlainArrow(t *testing.T) {
	request := "graph redis --workload rmw --faults pause,failover --format "
	source := clitest.Run(t, strings.Fields(request+"dot")...).Out
	if vertical := regexp.MustCompile(`class="prompt".*weight="1000"`).FindString(source); vertical != "" {
		t.Errorf("a message runs down a column: %s", vertical)
	}

	// The read is step 5, and each row is one subgraph.
	_, row, _ := strings.Cut(source, "label=<5. ")
	row, _, _ = strings.Cut(row, "subgraph")
	if !strings.Contains(row, `dir="back"`) {
		t.Errorf("no arrow returns along the row of the read: %s", row)
	}
}

func BenchmarkViews(b *testing.B) {
	for _, name := range coreModels {
		measure := func(label string, args ...string) {
			b.Run(name+"/"+label, func(b *testing.B) {
				for b.Loop() {
					if exit := cli.Main(args, discardingEnv(io.Discard)); exit != cli.ExitOK && exit != cli.ExitUnsafe {
						b.Fatalf("exit status %d", exit)
					}
				}
			})
		}
		measure("check", "check", name)
		measure("timed-check", "check", name, "--timing", "bounded")
		for _, view := range cli.GraphViews {
			measure(view, "graph", name, "--what", view, "--format", "dot")
		}
	}
}
