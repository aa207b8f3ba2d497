package cli_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/report"
)

// promises are what a JSON result says is safe or unsafe, by its place in the result.
type promises struct {
	safety   map[string]int           // see safetyOf
	combined map[string]bool          // the fault breaks the lock only beside the check's own
	lastSafe map[string]time.Duration // of a limit
	unsafe   map[string]time.Duration // likewise
	commands map[string]bool          // that a fix or a recommendation offers as SAFE
	safeSets int
}

// safetyOf ranks the words that decide something.
var safetyOf = map[string]int{
	"unsafe": 1, "violated": 1, "breaks": 1, "fatal": 1, "need_longer_lease": 1,
	"lesser": 2,
	"safe":   3, "holds": 3, "harmless": 3, "survived": 3, "immune": 3, "not-modelled": 3, "enough": 3,
	"useless": 1,
}

func promisesOf(t *testing.T, output string) *promises {
	t.Helper()
	var result map[string]any
	if err := json.Unmarshal([]byte(output), &result); err != nil {
		t.Fatalf("%v in\n%s", err, output)
	}
	p := &promises{
		safety: map[string]int{}, combined: map[string]bool{}, commands: map[string]bool{},
		lastSafe: map[string]time.Duration{}, unsafe: map[string]time.Duration{},
	}
	p.addObject("", result)
	return p
}

func (p *promises) addObject(path string, object map[string]any) {
	offersCommand := strings.HasSuffix(path, "/fix") || strings.HasSuffix(path, "/recommendation")
	if command, ok := object["command"].(string); ok && offersCommand && command != "" {
		p.commands[command] = true
		path += " " + command
	}
	if !strings.HasSuffix(path, "/reading_job") { // its flags are a result
		path += identityOf(object)
	}
	p.combined[path+"/outcome"] = object["combined"] == true

	for key, value := range object {
		if key != "trace" && key != "expect" {
			p.addValue(path, key, value)
		}
	}
}

// identityOf tells an object from the others in its list.
func identityOf(object map[string]any) (id string) {
	for _, key := range []string{"name", "fault", "faults", "flag", "flags", "partition", "protocol", "title", "checked_with"} {
		switch value := object[key].(type) {
		case string, bool:
			id += fmt.Sprint(" ", value)
		}
	}
	return id
}

func (p *promises) addValue(path, key string, value any) {
	switch value := value.(type) {
	case map[string]any:
		if key == "safe" {
			p.safeSets += len(value) + 1
		}
		p.addObject(path+"/"+key, value)
	case []any:
		for _, item := range value {
			p.addValue(path, key, item)
		}
	case string:
		length, err := time.ParseDuration(value)
		switch {
		case key == "verdict", key == "outcome", key == "use":
			p.safety[path+"/"+key] = safetyOf[value]
		case key == "fatal", key == "need_longer_lease", key == "survived":
			p.safety[path+" "+value] = safetyOf[key]
		case key == "last_safe" && err == nil:
			p.lastSafe[path] = length
		case key == "first_unsafe" && err == nil:
			p.unsafe[path] = length
		}
	}
}

// beyond returns what p, of a run that was cut short, promises against the whole run.
func (p *promises) beyond(t *testing.T, whole *promises, signal bool) (excess []string) {
	for path, safety := range p.safety {
		known := whole.safety[path]
		// Where one search reaches its limit, "harmless" is by definition about the fault alone.
		aloneOnly := !signal && (whole.combined[path] || known == safetyOf["lesser"])
		if known > 0 && safety > known && !aloneOnly {
			excess = append(excess, path+" is safer than in the whole run")
		}
		if known == safetyOf["safe"] && safety == safetyOf["unsafe"] {
			excess = append(excess, path+" is unsafe, but safe in the whole run")
		}
	}
	for path, length := range p.lastSafe {
		if unsafe, ok := whole.unsafe[path]; ok && length >= unsafe {
			excess = append(excess, fmt.Sprintf("%s is safe at %s, but unsafe from %s", path, length, unsafe))
		}
	}
	if p.safeSets > 0 && whole.safeSets == 0 {
		excess = append(excess, "some set of faults is safe, but none in the whole run")
	}

	// If the search for the best fix is cut, the next best may take its place.
	for _, command := range slices.Sorted(maps.Keys(p.commands)) {
		if whole.commands[command] {
			continue
		}
		whole.commands[command] = true
		if confirmed, decided := confirm(t, report.Claim{Command: command}); decided && !confirmed {
			excess = append(excess, "it advises "+command+", which is UNSAFE")
		}
	}
	slices.Sort(excess)
	return excess
}
