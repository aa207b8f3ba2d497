package engine

import (
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockcheck/model/effort"
	"lockcheck/model/murphi/roles"
	"lockcheck/model/murphi/syntax"
)

// renamed returns a spec as one file, with a prefix on the name of every rule,
// variable, field and duration.
func renamed(t *testing.T, spec, prefix string) string {
	var variables, rules, durations []string
	m := set(t, spec, nil, "none", false).plan.Model
	for _, d := range roles.Declarations(m) {
		variables = append(variables, d.Name)
	}
	for _, r := range m.Rules {
		rules = append(rules, r.Name)
	}
	for _, d := range m.Head.Durations {
		durations = append(durations, d.Name)
	}
	oneOf := func(names []string) string { return `\b(` + strings.Join(names, "|") + `)\b` }
	variable := regexp.MustCompile(oneOf(variables))
	parsed := *load(t, spec).Peek()
	parsed.Head.Includes, parsed.Head.Variants, parsed.Head.Repairs, parsed.Head.Restrictions = nil, nil, nil, nil
	text := syntax.Print(&parsed)
	text = regexp.MustCompile(`(?m)^ +`).ReplaceAllString(text, "") // with its parts, a spec is near the limit on size
	text = regexp.MustCompile(`"`+oneOf(rules)+`"`).ReplaceAllString(text, `"`+prefix+`$1"`)
	text = regexp.MustCompile(oneOf(durations)).ReplaceAllString(text, strings.ToUpper(prefix)+"$1")
	// Sentences and keywords keep their words; only expressions change.
	pieces := regexp.MustCompile(`"[^"\n]*"|\b(owner (service|node|client|storage|network|environment)|(role|param|fault|selects) [\w,=-]+)|\w+`)
	rename := func(code string) string { return variable.ReplaceAllString(code, prefix+"$1") }
	braces := regexp.MustCompile(`\{.*?\}`)
	return pieces.ReplaceAllStringFunc(text, func(piece string) string {
		if strings.ContainsAny(piece, `" `) {
			return braces.ReplaceAllStringFunc(piece, rename)
		}
		return rename(piece)
	})
}

func panels(r *Run) []any { return []any{r.Intro, r.Moments, r.Writes, r.Violations, r.Ends} }

func TestNamesDoNotMatter(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	type row struct{ spec, params, script string }
	rows := []row{
		{"ttl", "", "pause 45s"},
		{"ttl", "guard=reject-lower workload=two-resources", "delay 45s"},
		{"zkqueue", "clients=3", "pause 60s"},
		{"redlock", "nodes=3", "pause 3s jump 6s x2"},
		{"k8s-lease", "", "pause 20s"},
	}
	for _, c := range effort.NamedRows(t, rows, func(c row) string { return c.spec }, "zkqueue") {
		run := func(s Setup) []any {
			s.Params = paramsOf(c.params)
			r, err := new(Engine).run(&RunRequest{s, read(c.script)})
			if err != nil {
				t.Fatalf("%v: %v", c, err)
			}
			return panels(r)
		}
		if got, want := run(Setup{Source: renamed(t, c.spec, "my_")}), run(Setup{Source: renamed(t, c.spec, "")}); !reflect.DeepEqual(got, want) {
			t.Errorf("%v:\ngot  %+v\nwant %+v", c, got, want)
		}
	}
}

func TestRenamedTTLHasTheSameResult(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	check := func(s Setup) *Check {
		s.Faults = "pause=1"
		c, err := new(Engine).check(t.Context(), &CheckRequest{Setup: s, Timing: "bounded", Explain: true}, func(any) {})
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	for pause, verdict := range map[string]string{"5s": "safe", "45s": "unsafe"} {
		want := check(Setup{Protocol: "ttl", Params: paramsOf("job-time=0s max-pause=" + pause)})
		got := check(Setup{Source: renamed(t, "ttl", "my_"), Params: paramsOf("my-work=0s my-max-pause=" + pause)})
		if got.Verdict != verdict || want.Verdict != verdict {
			t.Fatalf("%s: %s, and renamed %s", pause, want.Verdict, got.Verdict)
		}
		originalFlags := strings.NewReplacer("my-work", "job-time", "my-", "")
		if want.Margin == "" || originalFlags.Replace(got.Margin) != want.Margin {
			t.Errorf("margin %q, want %q", got.Margin, want.Margin)
		}
		if want.Run != nil && !reflect.DeepEqual(panels(got.Run), panels(want.Run)) {
			t.Errorf("got  %+v\nwant %+v", panels(got.Run), panels(want.Run))
		}
	}
}

func TestConventionalNames(t *testing.T) {
	source, err := os.ReadFile("testdata/own.murphi")
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ params, script, want string }{
		{"", "pause 15s", "At 15 s storage accepts A's stale write"},
		{"fencing=1", "pause 15s", "storage rejects A's stale write: token 1 is older than token 2"},
		{"", "pause 5s", "B acquires the lock at 5 s, after A has stopped using it"},
	} {
		r, err := new(Engine).run(&RunRequest{Setup{Source: string(source), Params: paramsOf(c.params)}, read(c.script)})
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(r.Story, c.want) || !slices.Equal(r.Moments[1].Leases, []Lease{{"A", 10e9, 10e9}}) {
			t.Errorf("%v: %s Leases: %v", c, r.Story, r.Moments[1].Leases)
		}
	}
}

// In every spec with a lease, a long pause shows A's lease and a second holder.
func TestEveryLeaseSpecHasATimeline(t *testing.T) {
	effort.SkipBelow(t, effort.Standard)
	c, err := catalog()
	if err != nil {
		t.Fatal(err)
	}
	leased := map[string]string{"cas": "lock=lease", "object-store": "takeover=expired"}
	seen := map[string]bool{}
	for _, p := range c.Protocols {
		if p.Lease == "" || seen[p.Spec] {
			continue
		}
		seen[p.Spec] = true
		t.Run(p.Spec, func(t *testing.T) {
			_, v, _ := scripted(t, p.Spec, leased[p.Spec], "pause 10m")
			shown := slices.ContainsFunc(v.moments(nil), func(m Moment) bool {
				return slices.ContainsFunc(m.Leases, func(l Lease) bool { return l.Client == v.clients[0] && l.Whole > 0 })
			})
			second := slices.ContainsFunc(v.states, func(s state) bool { return s.holds(v.clients[1]) })
			if !p.Scripted || !shown || !second || strings.Contains(v.ends, "cut off") {
				t.Errorf("scripted %v, lease shown %v, second holder %v: %s", p.Scripted, shown, second, v.ends)
			}
		})
	}
	if len(seen) < 16 {
		t.Errorf("only these specs have a lease: %v", seen)
	}
}
