package releasecheck

import (
	"cmp"
	"go/version"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// A correction is a row of the upgrade notes: | `LOCK --renew DURATION` | SAFE | UNSAFE |. It stands for
// every request with those flags. A word in capitals matches any value, and a name may be a pattern.
type correction struct {
	pattern  request
	was, now string
}

type corrections []correction

var correctionRow = regexp.MustCompile("(?m)^\\| `([^` ]+)( --[^`]+)?` \\|([^|]+)\\|([^|]+)\\|")

// readCorrections returns the rows for a release and all later ones, which the page lists first.
func readCorrections(page, release string) (all corrections) {
	for _, section := range strings.Split(page, "\n## Upgrading from ")[1:] {
		from, _, _ := strings.Cut(section, "\n")
		if version.Compare("go"+from, "go"+release) < 0 {
			break
		}
		for _, row := range correctionRow.FindAllStringSubmatch(section, -1) {
			all = append(all, correction{parseRequest(row[1] + row[2]), row[3], row[4]})
		}
	}
	return all
}

func parseRequest(text string) request {
	parts := strings.Split(text, " --")
	r := request{lock: parts[0]}
	for _, part := range parts[1:] {
		flag, value, _ := strings.Cut(part, " ")
		r = r.with(flag, cmp.Or(value, "true"))
	}
	return r
}

var placeholder = regexp.MustCompile(`^[A-Z]+$`)

func (c correction) concerns(r request) bool {
	matches := func(pattern, value string) bool {
		same, _ := path.Match(pattern, value)
		return same || value != "" && placeholder.MatchString(pattern)
	}
	differs := func(s setting) bool { return !matches(s.value, r.value(s.flag)) }
	return matches(c.pattern.lock, r.lock) && !slices.ContainsFunc(c.pattern.settings, differs)
}

// statusWords find an exit status in a cell of the notes.
var statusWords = map[int]*regexp.Regexp{
	0: regexp.MustCompile(`\b(SAFE|passes)\b`),
	1: regexp.MustCompile(`\b(UNSAFE|fails)\b`),
	3: regexp.MustCompile(`\bexit 3\b`),
}

// allow reports whether the notes announce a change of exit status. No note excuses an error.
func (all corrections) allow(r request, was, now int) bool {
	if statusWords[was] == nil || statusWords[now] == nil {
		return false
	}
	return slices.ContainsFunc(all, func(c correction) bool {
		return c.concerns(r) && statusWords[was].MatchString(c.was) && statusWords[now].MatchString(c.now)
	})
}

func TestNotesAllowOnlyWhatTheyList(t *testing.T) {
	notes := readCorrections("\n## Upgrading from 0.10.0\n| `LOCK --renew DURATION` | SAFE | UNSAFE |\n"+
		"\n## Upgrading from 0.9.0\n| `zk* --fencing --clients 3` | UNSAFE | SAFE, mostly |\n"+
		"\n## Upgrading from 0.8.0\n| `etcd --fencing` | SAFE | UNSAFE |\n", "0.9.0")
	for _, c := range []struct {
		request  string
		was, now int
		want     bool
	}{
		{"redis --ttl 9s --renew 1s", 0, 1, true},
		{"redis --renew 1s", 1, 0, false},
		{"redis --renew 1s", 0, 2, false},
		{"redis --ttl 9s", 0, 1, false},
		{"zkqueue --clients 3 --fencing", 1, 0, true},
		{"zkqueue --clients 2 --fencing", 1, 0, false},
		{"ttl --clients 3 --fencing", 1, 0, false},
		{"etcd --fencing", 0, 1, false},
	} {
		if got := notes.allow(parseRequest(c.request), c.was, c.now); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
