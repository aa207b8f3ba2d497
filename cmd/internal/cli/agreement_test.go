package cli_test

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/checker/verdict"
	"lockcheck/checker/verify"
	"lockcheck/checker/verify/plantest"
	"lockcheck/cmd/internal/cli"
	"lockcheck/cmd/internal/cli/clitest"
	"lockcheck/model/effort"
	"lockcheck/model/murphi"
	"lockcheck/out"
	"lockcheck/specs"
)

// A draw is a request as the command line spells it.
type draw struct {
	protocol string
	flags    map[string]string // the table's and the protocol's
	changed  string            // the flag in which it differs from its base
}

func (d draw) with(flag, value string) draw {
	d.flags, d.changed = maps.Clone(d.flags), flag
	d.flags[flag] = value
	return d
}

func (d draw) args() []string {
	args := []string{d.protocol}
	for _, flag := range slices.Sorted(maps.Keys(d.flags)) {
		args = append(args, "--"+flag+"="+d.flags[flag])
	}
	return args
}

func settingOf(flag string) *request.Setting {
	all := request.Of(request.Check)
	if i := slices.IndexFunc(all, func(s *request.Setting) bool { return s.Flag == flag }); i >= 0 {
		return all[i]
	}
	return nil
}

func (d draw) request() (r request.Request) {
	for flag, value := range d.flags {
		if s := settingOf(flag); s != nil {
			_ = s.Set(&r, value)
		} else {
			verify.Param(flag, value)(&r)
		}
	}
	return r
}

// entry returns the draw as a check of a suite, or "" if a setting has no key.
func (d draw) entry(t *plan.Target, name int) string {
	sections := map[string][]string{}
	for _, flag := range slices.Sorted(maps.Keys(d.flags)) {
		key, value := "params."+flag, fmt.Sprintf("%q", d.flags[flag])
		switch s := settingOf(flag); {
		case s == nil && slices.ContainsFunc(murphi.Durations(t.Peek()), func(d murphi.DurationInfo) bool { return d.Flag == flag }):
			key = "durations." + flag
		case s == nil:
		case s.Key == "":
			return ""
		case s.Kind() == request.Switch || s.Kind() == request.Number:
			key, value = s.Key, d.flags[flag]
		default:
			key = s.Key
		}
		section, inner, nested := strings.Cut(key, ".")
		if !nested {
			section, inner = "", key
		}
		sections[section] = append(sections[section], inner+": "+value)
	}
	fields := append(sections[""], fmt.Sprintf("name: c%d, protocol: %q", name, d.protocol))
	for section, inner := range sections {
		if section != "" {
			fields = append(fields, section+": {"+strings.Join(inner, ", ")+"}")
		}
	}
	return "- {" + strings.Join(fields, ", ") + "}\n"
}

// agreed lists the settings that can change a result.
func agreed() []*request.Setting {
	return slices.DeleteFunc(request.Of(request.Check), func(s *request.Setting) bool { return s.Scope == request.Resources || s.Unprinted })
}

// choices returns values for every setting and for the protocol's own flags.
func choices(t *testing.T, target *plan.Target, dir string) map[string][]string {
	m := target.Peek()
	all := map[string][]string{
		"pause": {"1s", "10m"}, "delay": {"1s", "10m"}, "clock-jump": {"1s", "10m"}, "outage": {"1s", "10m"}, "max-failover": {"1s", "10m"},
		"faults": slices.Concat([]string{"none", "default"}, m.FaultKinds()), "invariant": {"1 = 2"},
		"property": {"all", "no-stale-write", "no-deadlock"}, "max-states": {"5"}, "max-depth": {"2"}, "variant": {"short"},
	}
	if lease := target.FlagOf("lease"); lease != "" {
		all["config"] = []string{filepath.Join(dir, lease+".yaml")}
		if err := os.WriteFile(all["config"][0], []byte(lease+": 3s\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	for _, s := range agreed() {
		switch {
		case s.Kind() == request.Switch:
			all[s.Flag] = []string{"true"}
		case s.Words != nil:
			all[s.Flag] = s.Words[1:]
		case all[s.Flag] == nil && s.Flag != "config":
			t.Fatalf("add values for --%s", s.Flag)
		}
	}
	for _, p := range murphi.Params(m) {
		all[p.Flag] = p.Values
		if p.Values == nil {
			all[p.Flag] = []string{fmt.Sprint(p.Lo)}
		}
	}
	for _, d := range murphi.Durations(m) {
		all[d.Flag] = []string{"2s", "10m", target.FlagOf("lease") + "/2"}
		if d.Dimension == murphi.Percentage {
			all[d.Flag] = []string{"20%"}
		}
	}
	return all
}

// An outcome is the part of a JSON result that all front ends must agree on.
type outcome struct {
	Verdict    string
	Properties []struct {
		Name, Verdict string
		Depth         *int
	}
	States, Transitions int
}

func (o outcome) String() string {
	text, _ := json.Marshal(o)
	return string(text)
}

func decode[T any](t *testing.T, what string, r clitest.Output) (v T) {
	t.Helper()
	if err := json.Unmarshal([]byte(r.Out), &v); err != nil {
		t.Fatalf("%s: %v\n%s", what, err, r.Err)
	}
	return v
}

var shellWord = regexp.MustCompile(`'[^']*'|\S+`)

func shellWords(command string) []string {
	words := shellWord.FindAllString(command, -1)
	for i := range words {
		words[i] = strings.Trim(words[i], "'")
	}
	return words
}

// resolvedKey is equal for plans whose requests are, however they were spelled.
func resolvedKey(p *plan.Plan) string {
	r := p.Request
	r.Origins, r.Sources, r.Caveats = nil, nil, nil
	r.GuardByFencing = false
	if r.Pause+r.Delay+r.ClockJump == "" {
		r.Faults = cmp.Or(r.Faults, "default")
	}
	if len(r.Params) == 0 {
		r.Params = nil
	}
	return request.Key(&r, request.Resolved)
}

// agree checks draws of one protocol through every front end. It returns the outcome of each,
// or "" if it is refused.
func agree(t *testing.T, random *rand.Rand, draws []draw) []string {
	target, err := plan.Open(draws[0].protocol)
	if err != nil {
		t.Fatal(err)
	}
	outcomes, byKey := make([]string, len(draws)), map[string]string{}
	var entries []string
	for i, d := range draws {
		checked := clitest.Run(t, append([]string{"check", "--json"}, d.args()...)...)
		p, err := verdict.Plan(target, d.request())
		if (err != nil) != (checked.Exit == cli.ExitUsage) {
			t.Errorf("%s: check says %q, the API %v", d.args(), checked.Err, err)
		}
		if err != nil || checked.Exit == cli.ExitUsage {
			continue
		}
		want := decode[outcome](t, fmt.Sprint(d.args()), checked)
		outcomes[i] = want.String()
		same := func(frontEnd string, got outcome) {
			t.Helper()
			if got.String() != want.String() {
				t.Errorf("%s:\ncheck: %s\n%s: %s", d.args(), want, frontEnd, got)
			}
		}

		r, err := plantest.Check(t.Context(), p)
		var text strings.Builder
		if err := cmp.Or(err, out.JSON(&text, r)); err != nil {
			t.Fatal(err)
		}
		same("the API", decode[outcome](t, "the API", clitest.Output{Out: text.String()}))
		if other, seen := byKey[verdict.Key(p)]; seen && other != outcomes[i] {
			t.Errorf("%s shares its key with a request whose result differs", d.args())
		}
		byKey[verdict.Key(p)] = outcomes[i]

		for _, command := range []string{r.Command, d.request().Command(d.protocol)} {
			words := shellWords(command)
			if got, want := resolvedKey(cli.PlanForTest(t, words[0], words[1:])), resolvedKey(p); got != want {
				t.Errorf("%s is printed as %s:\n got %s\nwant %s", d.args(), command, got, want)
			}
		}
		same(r.Command, decode[outcome](t, r.Command, clitest.Run(t, append([]string{"check", "--json"}, shellWords(r.Command)...)...)))

		agreeInTable(t, d, want)
		// A value that no search uses makes a command INCOMPLETE only if it was typed, and a suite is a file.
		isUnused := func(gap checker.Gap) bool { return gap.Kind == checker.GapUnused }
		if entry := d.entry(target, i); entry != "" && !slices.ContainsFunc(r.Result.Gaps, isUnused) {
			entries = append(entries, entry)
		}
	}
	agreeInSuites(t, random, entries, draws, outcomes)
	return outcomes
}

func agreeInTable(t *testing.T, d draw, want outcome) {
	r := d.request()
	for flag := range d.flags {
		if s := settingOf(flag); s != nil && s.Commands&request.Table == 0 {
			return
		}
	}
	switch faults := len(strings.Fields(r.Faults + " " + r.Pause + " " + r.Delay + " " + r.ClockJump)); {
	case r.HasRequirements():
	case faults == 0:
		d = d.with("faults", "default")
	case faults > 1: // each has a row of its own
		return
	}
	table := clitest.Run(t, append([]string{"compare", "--full", "--format", "json"}, d.args()...)...)
	if table.Exit == cli.ExitUsage && (strings.Contains(table.Err, "applies to none") || strings.Contains(table.Err, "model")) {
		return // a table refuses a repair that overrides its entry, and a fault that is not modelled
	}
	got := decode[struct {
		Rows []struct {
			Cells []struct{ Verdict, Property string }
		}
		Checks []struct{ Result outcome }
	}](t, fmt.Sprint("compare ", d.args()), table)
	if r.HasRequirements() {
		if got.Checks[0].Result.String() != want.String() {
			t.Errorf("%s:\ncheck: %s\ncompare: %s", d.args(), want, got.Checks[0].Result)
		}
		return
	}
	for _, cell := range got.Rows[0].Cells {
		// A table that reaches the limit tries each fault alone, so it may decide more.
		if want.Verdict == "incomplete" && cell.Verdict == "unsafe" {
			unlimited := d.with("max-states", "10000000").with("property", cell.Property)
			if confirmed := clitest.Run(t, append([]string{"check", "--first", "--quiet"}, unlimited.args()...)...); confirmed.Exit == cli.ExitUnsafe {
				continue
			}
		}
		violated := strings.Contains(want.String(), fmt.Sprintf(`"Name":%q,"Verdict":"violated"`, cell.Property))
		if cell.Verdict != want.Verdict || cell.Verdict == "unsafe" && !violated {
			t.Errorf("%s:\ncheck: %s\nits cell: %+v", d.args(), want, cell)
		}
	}
}

func agreeInSuites(t *testing.T, random *rand.Rand, entries []string, draws []draw, outcomes []string) {
	if len(entries) == 0 {
		return
	}
	cache := t.TempDir()
	for _, c := range []struct{ jobs, build string }{{"1", "a"}, {"2", "b"}, {"2", "a"}, {"1", "b"}} { // cold, then warm
		random.Shuffle(len(entries), func(i, j int) { entries[i], entries[j] = entries[j], entries[i] })
		var stdout, stderr bytes.Buffer
		env := clitest.Env(&stdout, &stderr)
		env.In, env.Cache, env.Build = strings.NewReader("version: 1\nchecks:\n"+strings.Join(entries, "")), cache, func() string { return c.build }
		cli.Main([]string{"compare", "-", "--format", "json", "--jobs", c.jobs}, env)
		type check struct {
			Name   string
			Result outcome
		}
		checks := decode[struct{ Checks []check }](t, "the suite", clitest.Output{Out: stdout.String(), Err: stderr.String()}).Checks
		if len(checks) != len(entries) {
			t.Fatalf("the suite has %d results for %d checks", len(checks), len(entries))
		}
		for _, k := range checks {
			var i int
			if _, _ = fmt.Sscanf(k.Name, "c%d", &i); k.Result.String() != outcomes[i] {
				t.Errorf("%s:\ncheck: %s\na suite with %s jobs: %s", draws[i].args(), outcomes[i], c.jobs, k.Result)
			}
		}
	}
}

// Each base is checked beside every request that differs from it in one setting. That shows
// a setting which a key forgets only if it changes some result, so the test requires that too.
func TestEverySettingAgrees(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	const own = "testdata/agreement.murphi"
	bases := []draw{
		{protocol: own, flags: map[string]string{}},
		{protocol: own, flags: map[string]string{"pause": "5s"}},
		{protocol: "k8s", flags: map[string]string{"outage": "1s", "max-states": "700"}},
	}
	if effort.Includes(t, effort.Exhaustive) {
		bases = append(bases,
			draw{protocol: own, flags: map[string]string{"fencing": "true"}},
			draw{protocol: "redis", flags: map[string]string{"faults": "crash", "max-states": "700"}})
	}
	matters := map[string]bool{}
	for _, base := range bases {
		target, err := plan.Open(base.protocol)
		if err != nil {
			t.Fatal(err)
		}
		draws, values := []draw{base}, choices(t, target, t.TempDir())
		for _, flag := range slices.Sorted(maps.Keys(values)) {
			if base.protocol != own && settingOf(flag) == nil && flag != "work" {
				continue
			}
			for _, value := range values[flag][:min(len(values[flag]), 3)] {
				draws = append(draws, base.with(flag, value))
			}
		}
		outcomes := agree(t, rand.New(rand.NewPCG(1, 1)), draws)
		for i, o := range outcomes {
			matters[draws[i].changed] = matters[draws[i].changed] || o != "" && o != outcomes[0]
		}
	}
	// One of a product's options goes to its loops rather than to its model.
	failover := draw{protocol: "bullmq", flags: map[string]string{"max-failover": "2m"}}
	if got := agree(t, rand.New(rand.NewPCG(1, 1)), []draw{failover, failover.with("stalledInterval", "300000")}); got[0] == got[1] || got[1] == "" {
		t.Errorf("--stalledInterval changes nothing: %s", got)
	}
	for _, s := range agreed() {
		if !matters[s.Flag] {
			t.Errorf("--%s changes no result; give %s a use for it", s.Flag, own)
		}
	}
}

func TestRandomRequestsAgree(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range sampleEntries(t, 40, entries, "redis", "etcd-go") {
		i := slices.IndexFunc(entries, func(other specs.Entry) bool { return other.Name == e.Name }) // the same seed in any sample
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			target, err := plan.Library(e.Name)
			if err != nil {
				t.Fatal(err)
			}
			random, values := rand.New(rand.NewPCG(uint64(i), 2)), choices(t, target, t.TempDir())
			delete(values, "max-states")
			delete(values, "prove") // a proof has its own budgets, which are large
			flags := slices.Sorted(maps.Keys(values))
			// vary returns a valid request that differs in one flag, half the time one of the table.
			vary := func(d draw) draw {
				for {
					flag := flags[random.IntN(len(flags))]
					if random.IntN(2) == 0 {
						flag = agreed()[random.IntN(len(agreed()))].Flag
					}
					if len(values[flag]) == 0 {
						continue
					}
					next := d.with(flag, values[flag][random.IntN(len(values[flag]))])
					if _, err := verdict.Plan(target, next.request()); err == nil {
						return next
					}
				}
			}
			base := vary(vary(draw{protocol: e.Name, flags: map[string]string{"max-states": "300"}}))
			agree(t, random, []draw{base, vary(base), vary(base)})
		})
	}
}
