package options

import (
	"slices"
	"strings"
	"testing"
)

// A job's value overrides its default, so each job and each default needs a check of its own.
func TestJobs(t *testing.T) {
	const (
		shedlock = "shedlock-jdbc"
		standard = "@EnableSchedulerLock(defaultLockAtMostFor = \"10m\")\n"
		a        = "@SchedulerLock(name = \"a\", lockAtMostFor = \"1m\")\n"
		b        = "@SchedulerLock(name = \"b\", lockAtMostFor = \"2m\")\n"
		plain    = "@SchedulerLock(name = \"c\")\n"
	)
	for _, s := range []scenario{
		one(shedlock, "A.java", a, ""),
		one(shedlock, "A.java", a+plain, ""),
		one(shedlock, "A.java", a+strings.Replace(a, `"a"`, `"b"`, 1)+plain, "job a: A.java#a | job b: A.java#b | job c: A.java#c"),
		one(shedlock, "A.java", a+b, "job a: A.java#a | job b: A.java#b"),
		one(shedlock, "A.java#a", a+b, ""),
		one(shedlock, "A.java", standard+a+plain, "default: A.java#EnableSchedulerLock | job a: A.java#a | job c: A.java#c"),
		two(shedlock, ".java", a, b, "job a: a.java#a b.java#a | job b: a.java#b b.java#b"),
		one(shedlock, "A.java", a+b, "job a: A.java#a b.yml | job b: A.java#b b.yml").and("b.yml", "usingDbTime: true"),
		one(shedlock, "a.yml", "a: {lock-at-most-for: 1m}\nb: {lock-at-most-for: 2m, lock-at-least-for: 1s}", "job a: a.yml#a | job b: a.yml#b"),
		one(shedlock, "a.yml#dev", "spring.profiles: dev\na: {lock-at-most-for: 1m}\nb: {lock-at-most-for: 2m}", "job a: a.yml#dev a.yml#a | job b: a.yml#dev a.yml#b"),
		one(shedlock, "a.yml#a", "a: {lock-at-most-for: 1m}\nb: {lock-at-most-for: 2m}", ""),
		one(shedlock, "a.yml", "a: {lock-at-most-for: 1m}\nb: {lock-at-least-for: 1s}", ""), // may be parts of one job
		one(shedlock, "A.java", a+b, "job a: A.java#a b.yml | job b: A.java#b b.yml").and("b.yml", "x: {lock-at-most-for: 1m}"),
		one(shedlock, "a.yml", "lock-at-most-for: 1m\nb: {lock-at-most-for: 2m}", "job lock-at-most-for: a.yml#lock-at-most-for | job b: a.yml#b"),
		one(shedlock, "a.yml", "$a: {lock-at-most-for: 1m}\n$b: {lock-at-most-for: 2m}", "a.yml:1: no selector tells"),
		one(shedlock, "a.yml#none", "a: 1", "a.yml#none: no key"),
		one("k8s-lease", "a.yml", components, ""),
	} {
		settings, files := s.request(strings.Fields(s.args))
		jobs, err := settings.Jobs(files)
		var checks []string
		for _, job := range jobs {
			text := job.Name + ":"
			for _, f := range job.Files {
				text += " " + strings.TrimSuffix(f.Name+"#"+f.Selector, "#")
			}
			checks = append(checks, text)
		}
		if got := strings.Join(checks, " | "); err == nil && got != s.want || err != nil && (s.want == "" || !strings.HasPrefix(err.Error(), s.want)) {
			t.Errorf("%s of %q:\ngot  %s, %v\nwant %s", s.args, s.files, got, err, s.want)
		}
	}
}

// A suite cannot store a line or a position, since edits move them.
func TestLineNames(t *testing.T) {
	const k8s = "k8s-lease"
	for _, s := range []scenario{
		one(k8s, "a.yml#L2", components, "api api.election"),
		one(k8s, "a.yml#L4", components, "web web.election"),
		one(k8s, "a.yml#L1", components, ""),
		one(k8s, "a.yml#L1", "all: [{leaseDuration: 20s, a: 1}]", "all"),
		one(k8s, "a.yml#L1", "L7: {leaseDuration: 20s}", ""),
		one(k8s, "a.yml", "api: {leaseDuration: 20s}", "web").and("b.yml#L1", "web: {leaseDuration: 20s}"),
	} {
		settings, files := s.request(strings.Fields(s.args))
		names := settings.LineNames(files, files[len(files)-1])
		slices.Sort(names)
		if got := strings.Join(slices.Compact(names), " "); got != s.want {
			t.Errorf("%s of %q: got %q, want %q", s.args, s.files, got, s.want)
		}
	}
}
