package limits

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"lockcheck/checker/internal/advice/subject"
	"lockcheck/checker/timed/sweep"
	"lockcheck/model/murphi/syntax"
)

// The observer's invariant fails if another client gets the lock of a crashed holder
// within TAKEOVER_WINDOW of the start. The earliest such run acquires and crashes at
// once, with a whole lease left. Its types refer to the model's type of clients.
const (
	observerDeclarations = `
--! duration TAKEOVER_WINDOW 0s "time since the start"
var takeover_victim: %[1]s;
var takeover_late: boolean;
procedure takeover_crash(c: %[1]s);
begin assume believes(c) & isundefined(takeover_victim); takeover_victim := c; end;`
	observerRules = `
rule "TakeoverWindowEnds"  --! delay [0, TAKEOVER_WINDOW]
  isundefined(takeover_late) ==> begin takeover_late := true; end;
invariant "takeover-blocked"
  isundefined(takeover_victim) | !isundefined(takeover_late) | %[2]s
  | forall c: %[1]s do believes(c) -> c = takeover_victim end;
invariant "takeover-exclusive"
  !isundefined(takeover_victim) | !isundefined(takeover_late)
  | forall c: %[1]s do forall d: %[1]s do believes(c) & believes(d) -> c = d end end;`
)

// EarliestTakeover returns [report.Tolerances.Takeover] alone.
func EarliestTakeover(ctx context.Context, c subject.Check) string {
	after, _ := newSurvey(ctx, c, unlimited).takeover()
	return after
}

// takeover returns [report.Tolerances.Takeover]. It needs an exclusive lock with
// the observe function believes and a crash fault.
func (s *survey) takeover() (after string, undecided bool) {
	after, undecided = s.takeoverAfter("crash")
	if _, leased := s.p.Duration("lease"); after == "0s" && leased {
		// Some models drop a crashed client's timers, and let its lease end at any
		// time. To the service, the crash is a pause that never ends.
		return s.takeoverAfter("pause")
	}
	return after, undecided
}

func (s *survey) takeoverAfter(fault string) (after string, undecided bool) {
	believes := subject.Believes(s.p.Model)
	if believes == nil || believes.Params[0].Type.Size < 2 {
		return "", false
	}
	change := s.with()
	change.Faults, change.Properties = fault+"=1", []string{"takeover-blocked", "takeover-exclusive"}
	if flag := s.p.BoundFlag(fault); flag != "" {
		change.Durations = map[string]string{flag: "1000h"}
	}
	change.Extend = func(m *syntax.Model) error { return addObserver(m, believes.Params[0].Type.String(), fault) }
	p, err := s.p.With(change)
	if err != nil { // the model has no such fault of a client
		return "", false
	}
	o, err := s.oracle(p)
	if err != nil {
		return "", true
	}
	o.observed = true
	limit := o.limitOf(fault, "takeover-window")
	if limit.LastSafe == "" && !limit.Undecided {
		exclusive := o.At(nil, "takeover-exclusive")
		if limit.Undecided = exclusive != sweep.Safe; exclusive == sweep.Unsafe {
			return "", false
		}
	}
	if limit.Undecided {
		return "", true
	}
	return cmp.Or(limit.FirstUnsafe, "never"), false
}

// addObserver makes each such fault of a client call takeover_crash, and declares that
// before the first of them.
func addObserver(m *syntax.Model, client, fault string) error {
	first := -1
	for i := range slices.Backward(m.Items) {
		syntax.InspectRules(m.Items[i:i+1], nil, func(r *syntax.Rule, params []*syntax.Quantifier) {
			if r.Ann.Fault == nil || r.Ann.Fault.Kind != fault || len(params) == 0 {
				return
			}
			if t, ok := params[0].TypeExpr.(*syntax.TypeName); ok && t.Name == client {
				call := &syntax.CallStmt{Name: "takeover_crash", Args: []syntax.Expr{&syntax.Ident{Name: params[0].Name}}}
				first, r.Body = i, slices.Insert(r.Body, 0, syntax.Stmt(call))
			}
		})
	}
	if first < 0 {
		return errors.New("no client crashes")
	}
	released := "false"
	if fault == "pause" { // a holder that resumes and releases is no crashed one
		released = "!believes(takeover_victim)"
	}
	declarations, _ := syntax.Parse(&syntax.Source{Name: "takeover", Text: fmt.Sprintf(observerDeclarations, client)})
	rules, _ := syntax.Parse(&syntax.Source{Name: "takeover", Text: fmt.Sprintf(observerRules, client, released)})
	m.Head.Durations = append(m.Head.Durations, declarations.Head.Durations...)
	m.Items = append(slices.Insert(m.Items, first, declarations.Items...), rules.Items...)
	return nil
}
