package options

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/report"
	"lockcheck/specs"
)

// namedFlags returns the options that an error names without a selector, or nil.
func namedFlags(err error) []string {
	if e, ok := errors.AsType[*report.SourceError](err); ok && e.Option != "" && e.OptionNeeds == nil {
		return append([]string{e.Option}, e.MoreOptions...)
	}
	return nil
}

// readWith reads the files with a valid value for each of some flags.
func (s scenario) readWith(flags []string) error {
	vocabulary := Vocabulary{Options: specs.Entry{Name: s.product}.Options(), product: s.product}
	params := map[string]string{}
	for _, flag := range flags {
		params[flag] = "90s"
		if o, _ := vocabulary.Find(flag); o.Flag == "" && o.Values != nil {
			params[flag] = slices.Max(slices.Collect(maps.Keys(o.Values)))
		}
	}
	settings, invalid := vocabulary.Translate(params)
	if invalid != nil {
		return invalid
	}
	var files []File
	for name := range strings.FieldsSeq(s.args) {
		files = append(files, File{Name: name, Text: []byte(s.files[name])})
	}
	return settings.ReadFiles(files)
}

func (s scenario) checkRemedy(t *testing.T) {
	t.Helper()
	_, err := s.read(strings.Fields(s.args))
	flags := namedFlags(err)
	if flags == nil {
		t.Fatalf("%s, %q: no flag in %v", s.product, s.files, err)
	}
	for _, flag := range flags {
		if !strings.Contains(err.Error(), " --"+flag) {
			t.Errorf("%v does not name --%s", err, flag)
		}
	}
	if s.want != "" && strings.Join(flags, " ") != s.want {
		t.Errorf("%q: %v names %v, want %s", s.files, err, flags, s.want)
	}
	if next := s.readWith(flags); next != nil {
		t.Errorf("%s, %q: after %v\n%v gives %v", s.product, s.files, err, flags, next)
	}
}

func TestRefusalsOfEveryProductNameTheirFlags(t *testing.T) {
	products := 0
	entries, err := specs.Entries()
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range entries {
		options := slices.DeleteFunc(Vocabulary{Options: entry.Options()}.FileOptions(), func(o specs.Option) bool { return o.Flag == "" || o.OnlyUnder != nil })
		if len(options) == 0 {
			continue
		}
		products++
		for _, value := range []string{"${UNSET}", "soon"} {
			text := ""
			for _, o := range options {
				text += fmt.Sprintf("%s: %s\n", o.Name, value)
			}
			one(entry.Name, "a.yml", text, "").checkRemedy(t)
		}
	}
	if products < 30 {
		t.Errorf("only %d products have options", products)
	}
}

func TestRefusalsNameTheirFlags(t *testing.T) {
	const k8s, lease, renew = "k8s-lease", "leader-elect-lease-duration", "leader-elect-renew-deadline"
	for _, s := range []scenario{
		one(k8s, "a.yml", "LEASE_DURATION: '40'", lease),
		one(k8s, "a.yml", "leaseDuraton: 40s", lease),
		one(k8s, "a.yml", "note: try leaseDuration=40s", lease),
		one(k8s, "a.yml", "leaseDuration: ${A}\nrenewDeadline: soon", lease+" "+renew),
		one(k8s, "a.yml", "leaderElection: {enabled: false, leaseDuration: 0400}", "leader-elect "+lease),
		two(k8s, ".yml", "e: {leaseDuration: 40s}", "e:", lease),
	} {
		s.checkRemedy(t)
	}
	for _, s := range callsWithoutLease {
		if _, err := s.read([]string{s.args}); err != nil && !strings.Contains(s.want, never) {
			s.want = ""
			s.checkRemedy(t)
		}
	}
}

func TestFlagDoesNotExcuseTheWrongFile(t *testing.T) {
	checkAll(t,
		one("bullmq", "a.yml", "replicas: 2", "a.yml: no option found").with("--ttl=9s"),
		one("k8s-lease", "a.yml", "args: [--leader-elect]", "--lease-duration 9s").with("--lease-duration=9s"),
	)
}

// severalLeases has files in which a check of one lock may be refused because of another.
var severalLeases = []scenario{
	redisPy(pythonClient+"def a():\n    r.lock('a', 9)\ndef b():\n    r.lock('b')", ""),
	redisPy("class A:\n    def a():\n        r.lock('a', 5)\n    def b():\n        r.lock('b', 7)\nclass B:\n    def c():\n        r.lock('c', 9)", ""),
	redisPy("class A:\n    def a():\n        r.lock('a', 5)\n    def b():\n        r.lock('b', f())\ndef c():\n    r.lock('c', g())", ""),
	redisPy("def a():\n    r.lock('a', 9)\n    app_lock('b', timeout=2)", ""),
	redisson("class A {\n  void a(RLock l) {\n    l.lock(600, SECONDS);\n  }\n  void b(RLock l) {\n    l.lock();\n  }\n}", ""),
	one("redsync", "a.go", "func a(rs *redsync.Redsync) {\n\trs.NewMutex(a, redsync.WithExpiry(time.Hour))\n\trs.NewMutex(b)\n}", ""),
	two("redis-py", ".py", "r.lock('a', 9)\nr.lock('b', 7)", "r.lock('c', 5)", ""),
	{"redisson", map[string]string{
		"A.java": "class A {\n  void a(RLock l) {\n    l.lock(600, SECONDS);\n  }\n  void b(RLock l) {\n    l.lock();\n  }\n}",
		"a.yml":  "lockWatchdogTimeout: 9000",
	}, "A.java a.yml", ""},
}

// With several leases, a flag either stands for the one that is open, or is refused with choices that leave one.
func TestChoicesOfARefusedFlagLeaveOneLease(t *testing.T) {
	for _, s := range severalLeases {
		flag := "--ttl=7s"
		settings, err := s.read(append(strings.Fields(s.args), flag))
		if err == nil && len(settings.differentReadings()) < 2 {
			t.Errorf("%q: the flag has replaced every lease", s.files)
		}
		if err != nil && len(suggestions(err)) < 2 {
			t.Errorf("%q: no choice in %v", s.files, err)
		}
		for _, args := range suggestions(err) {
			if chosen, next := s.read(append(args, flag)); next != nil || len(chosen.differentReadings()) != 1 {
				t.Errorf("after %v\n%v gives %v and %s", err, args, next, describeReadings(chosen))
			}
		}
	}
}
