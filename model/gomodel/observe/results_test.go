package observe_test

import (
	"slices"
	"strings"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/checker/report"
	"lockcheck/checker/verify"
	"lockcheck/model/gomodel"
	"lockcheck/model/gomodel/observe"
	"lockcheck/out"
)

// briefText returns a result without its line breaks.
func briefText(t *testing.T, r *report.Report) string {
	t.Helper()
	var text strings.Builder
	if err := out.Text(&text, r, out.TextOptions{Brief: true}); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(text.String()), " ")
}

func wantSentences(t *testing.T, r *report.Report, sentences ...string) {
	t.Helper()
	text := briefText(t, r)
	for _, sentence := range sentences {
		if !strings.Contains(text, sentence) {
			t.Errorf("no %q in: %s", sentence, text)
		}
	}
}

func TestWriteWithoutTheLockFailsEveryCheck(t *testing.T) {
	m := lease(true)
	m.Step("B", "B writes anyway", func(s state) bool { return s.Owner != 0 && s.Token[1] == 0 },
		func(s *state) { s.Observer.Accept(s.Observer.Stamp(1), 0) })

	for _, option := range []verify.Option{verify.Faults("none"), verify.Properties("grant-exclusion"), verify.Properties("no-write-without-lock"), verify.Fair()} {
		r := locktest.UnsafeModel(t, m, option)
		wantSentences(t, r, "a client can write without the lock", "B wrote without the lock", "call Grant", "2. B writes anyway [VIOLATION]")
	}
}

func TestFailingStepDoesNotHideTheLaterSteps(t *testing.T) {
	m := lease(true)
	m.Step("B", "B writes anyway", func(s state) bool { return s.Token[1] == 0 }, func(s *state) { s.Observer.Accept(s.Observer.Stamp(1), 0) })
	m.Step(gomodel.Storage, "storage breaks", func(s state) bool { return s.Issued == 0 }, func(s *state) { s.Highest = 9 })
	m.Invariant("intact", func(s state) bool { return s.Highest != 9 })

	r := locktest.UnsafeModel(t, m, verify.Properties("intact"))
	if len(r.Result.Properties) != 2 || r.Result.Properties[1].Trace == nil {
		t.Errorf("want two violations: %+v", r.Result.Properties)
	}
}

// twoResources is a lease whose resources each check tokens, against their own highest or a shared one.
func twoResources(shared bool) *gomodel.Model[twoStores] {
	m := gomodel.New("two", twoStores{Observer: observe.New(observe.Setup{Clients: 2, Grants: 2, Resources: 2})})
	observe.Judge(m, func(s twoStores) observe.Observer { return s.Observer })
	for c, name := range []string{"A", "B"} {
		works := func(s twoStores) bool { return s.Token[c] != 0 }
		holds := func(s twoStores) bool { return works(s) && s.Owner == s.Token[c] }
		m.Step(name, name+" acquires", func(s twoStores) bool { return !works(s) && s.Owner == 0 && s.Observer.MayAcquire(c) }, func(s *twoStores) {
			s.Issued++
			s.Owner, s.Token[c] = s.Issued, s.Issued
			s.Observer.Grant(c)
		})
		for r, resource := range []string{"the data", "the index"} {
			register := r
			if shared {
				register = 0
			}
			m.Step(name, name+" writes "+resource, func(s twoStores) bool { return works(s) && s.Token[c] >= s.Highest[register] }, func(s *twoStores) {
				s.Highest[register] = s.Token[c]
				s.Observer.Accept(s.Observer.Stamp(c), r)
			})
		}
		m.Step(name, name+" releases", works, func(s *twoStores) {
			if holds(*s) {
				s.Owner = 0
			}
			s.Token[c] = 0
			s.Observer.End(c)
		})
		m.Fault("pause", name, name+" pauses", holds, func(s *twoStores) {
			s.Owner = 0
			s.Observer.Expire(c)
		})
	}
	return m
}

type twoStores struct {
	Issued, Owner  uint8
	Token, Highest [2]uint8
	Observer       observe.Observer
}

func TestTwoResourcesGetAWarning(t *testing.T) {
	const property = "no-cross-resource-stale-write"
	const warning = "an old holder can write one resource after a newer holder wrote another"
	wantSentences(t, locktest.SafeModel(t, twoResources(false)), warning, property)
	locktest.UnsafeModel(t, twoResources(false), verify.Properties(property))
	locktest.UnsafeModel(t, twoResources(false), verify.Properties("all"))

	locktest.SafeModel(t, twoResources(true), verify.Properties(property))
	if text := briefText(t, locktest.SafeModel(t, twoResources(true))); strings.Contains(text, warning) {
		t.Errorf("a shared token is warned of: %s", text)
	}
	if _, err := verify.CheckModel(t.Context(), lease(true), verify.Properties(property)); err == nil {
		t.Error("one resource has the property")
	}

	own := twoResources(false)
	own.Invariant(property, func(twoStores) bool { return true })
	locktest.SafeModel(t, own, verify.Properties("all"))
}

func TestStuckRunNamesItsClient(t *testing.T) {
	type queue struct {
		Waits, Works [2]bool
		Observer     observe.Observer
	}
	m := gomodel.New("queue", queue{Observer: observe.New(observe.Setup{Clients: 2, Grants: 3})})
	observe.Judge(m, func(s queue) observe.Observer { return s.Observer })
	m.Step("A", "A acquires", func(s queue) bool { return !s.Works[0] && s.Observer.MayAcquire(0) }, func(s *queue) {
		s.Works[0] = true
		s.Observer.Grant(0)
	})
	m.Step("A", "A releases", func(s queue) bool { return s.Works[0] }, func(s *queue) {
		s.Works[0] = false
		s.Observer.End(0)
	})
	m.Step("B", "B waits", func(s queue) bool { return s.Works[0] && !s.Waits[1] && s.Observer.MayAcquire(1) }, func(s *queue) {
		s.Waits[1] = true
		s.Observer.Request(1)
	})
	m.Step("B", "B polls", func(s queue) bool { return s.Waits[1] }, func(*queue) {})

	r := locktest.UnsafeModel(t, m, verify.Properties("recoverable"))
	wantSentences(t, r, "B is stuck", "2. B waits [VIOLATION] 3. B polls [STILL STUCK]")
	if !slices.Equal(r.Violation().Trace.Why.Clients, []string{"B"}) {
		t.Errorf("stuck: %v", r.Violation().Trace.Why.Clients)
	}
}
