package diagnose

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"lockcheck/checker/plan"
	"lockcheck/checker/request"
	"lockcheck/specs"
)

// queue returns a check of SQS with a config file, and its lease.
func queue(file, text string) (*member, specs.Option) {
	c := &Check{}
	c.Target, _ = plan.Library("sqs")
	name, selector, _ := strings.Cut(file, "#")
	c.Request.ConfigFiles = []request.ConfigFile{{Name: name, Selector: selector, Text: []byte(text)}}

	m := &member{Check: c, texts: fileCache{}}
	o, _ := m.option("VisibilityTimeout")
	return m, o
}

// Rounding the other way would undo a part of the change, and with it the headroom.
func TestSetRoundsInTheDirectionOfTheChange(t *testing.T) {
	m, o := queue("q.py", "create(VisibilityTimeout=5 * 60)\n")
	for d, want := range map[time.Duration]string{370 * time.Second: "7 * 60", 7 * time.Minute: "7 * 60", 170 * time.Second: "2 * 60", 10 * time.Second: "1 * 60"} {
		if edits := m.set(patch{}, o, d, d < 5*time.Minute, "").sorted(m); len(edits) != 1 || edits[0].To != want {
			t.Errorf("5 minutes changed to %v: got %+v, want %s", d, edits, want)
		}
	}
}

// Each file gives a queue a visibility timeout of 30s, which has to become 50s.
func TestSetLeavesSharedDefinitionsAlone(t *testing.T) {
	for name, test := range map[string]struct{ file, text, want string }{
		"an alias":               {"q.yaml", "half: &half 30\nVisibilityTimeout: *half\n", "2 *half=50 leave the anchor half"},
		"an anchor":              {"q.yaml", "VisibilityTimeout: &half 30\npoll: *half\n", "1 =50s move the anchor half"},
		"an unused anchor":       {"q.yaml", "VisibilityTimeout: &half 30\n", "1 30=50"},
		"a template":             {"q.yaml#mail", "x-queue: &queue\n  VisibilityTimeout: 30\nsms: *queue\nmail:\n  fifo: true\n  <<: *queue\n", "6 =50s leave the anchor queue"},
		"a template all checked": {"q.yaml", "x-queue: &queue\n  VisibilityTimeout: 30\nsms: *queue\nmail:\n  <<: *queue\n", "2 30=50"},
		"an alias in a list":     {"q.yaml", "half: &half 30\nenv:\n- {name: POLL, value: *half}\n- {name: VISIBILITY_TIMEOUT, value: *half}\n", "4 *half=50 leave the anchor half"},
		"a variable":             {"q.properties", "app.half=30\nsqs.visibilityTimeout=${app.half}\n", "2 ${app.half}=50 leave app.half"},
		"a constant":             {"q.py", "HALF = 30\ncreate(VisibilityTimeout=HALF)\nsleep(HALF)\n", "2 HALF=50 leave HALF"},
		"a qualified constant":   {"q.py", "class Times:\n  HALF = 30\ncreate(VisibilityTimeout=Times.HALF)\n", "3 =50s leave HALF"},
		"a product":              {"q.py", "TICK = 10\ncreate(VisibilityTimeout=3 * TICK)\n", "2 3 * TICK=5 * TICK"},
		"a coarse product":       {"q.py", "TICK = 15\ncreate(VisibilityTimeout=2 * TICK)\n", "2 2 * TICK=50s"},
		"the option's constant":  {"q.py", "VISIBILITY_TIMEOUT = 30\ncreate(VisibilityTimeout=VISIBILITY_TIMEOUT)\n", "1 30=50"},
		"the same, used twice":   {"q.py", "VISIBILITY_TIMEOUT = 30\ncreate(VisibilityTimeout=VISIBILITY_TIMEOUT)\nsleep(VISIBILITY_TIMEOUT)\n", "2 =50s keep VISIBILITY_TIMEOUT"},
	} {
		t.Run(name, func(t *testing.T) {
			m, o := queue(test.file, test.text)
			p := m.set(patch{}, o, 50*time.Second, false, "")
			if len(p.edits) != 1 {
				t.Fatalf("got %+v, want one edit", p.edits)
			}
			e := p.sorted(m)[0]
			if text := fmt.Sprintf("%d %s=%s %s", e.At.Line, e.Text, e.To, e.Keep); !strings.HasPrefix(text, test.want+" ") || (e.Keep == "") != (text == test.want+" ") {
				t.Errorf("got  %s\nwant %s", text, test.want)
			}
			if req, err := m.resolve(p); err != nil || durationOrZero(req.Params[o.Flag]) != 50*time.Second {
				t.Errorf("the edited file gives %v, %v", req.Params, err)
			}
		})
	}
}
