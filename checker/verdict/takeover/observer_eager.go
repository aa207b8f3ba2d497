package takeover

import (
	_ "embed"
	"strings"

	"lockcheck/model/murphi/syntax"
)

// This file has the form of the observer that can show a takeover to be late.

//go:embed observer/eager.murphi
var eagerPart string

// hurryAll makes every step without an upper bound come as early as it can. So a late run is the lock's fault.
//
// With slack, a client's step may take [loopSlack] until the victim's hold lapses, so that a loop of such steps lets
// time pass. Later it may not, because a rival that keeps giving up and asking again would never get the lock.
func (o *observer) hurryAll(withSlack bool) error {
	if withSlack {
		o.noteExpiries()
	}
	for _, s := range o.steps {
		if s.owner == byEither {
			voidIfOwnerMatters(s)
		}

		switch {
		case s.openWhen == nil:
		case s.waits:
			s.Ann.Optional = false
			s.Ann.Delay.Latest = syntax.ParseBound(s.Ann.Delay.Earliest.String())
		case withSlack && s.owner == byClient:
			o.hurry(s, "true", loopSlack.String())
			o.hurry(s, "takeover_has_lapsed()", "0s")
		default:
			o.hurry(s, "true", "0s")
		}
	}

	flagOf := func(variable string) string {
		if o.funcOfClient("in_job") != nil && variableNamed(o.model, variable) != nil {
			return variable + "[c]"
		}
		return "false"
	}
	flags := strings.NewReplacer("HAS_STOPPED", flagOf("has_stopped"), "HAS_REQUESTED", flagOf("has_requested"))
	return o.finish(flags.Replace(eagerPart))
}

// voidIfOwnerMatters keeps only the runs that are possible whoever takes a step. In them it has the deadlines
// of the service's step, but never fires for a client that is down. If it has a lower bound, it does not fire
// after the restart either, because a client's timer would begin only then.
func voidIfOwnerMatters(s step) {
	matters := s.isDown()
	if s.waits {
		matters = anyOf("takeover_was_down", s.actors)
	}
	note(s.Rule, "if "+matters+" then takeover_void := true; end;")
}
