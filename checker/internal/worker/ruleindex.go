package worker

import "lockcheck/model"

// ruleIndex caches the rule of an instance number. Each rule has a contiguous
// range of numbers, which is learned as instances are seen.
type ruleIndex struct {
	sys   model.System
	spans []ruleSpan // by rule
	last  int        // previous result: successors come in order
}

type ruleSpan struct{ lo, hi uint32 }

func (x *ruleIndex) of(id uint32) int {
	if x.spans == nil {
		x.spans = make([]ruleSpan, len(x.sys.Rules()))
		for i := range x.spans {
			x.spans[i] = ruleSpan{1, 0} // empty
		}
	}
	i := x.last
	if id < x.spans[i].lo {
		i = 0
	}
	for ; i < len(x.spans); i++ {
		if s := x.spans[i]; s.lo <= id && id <= s.hi {
			x.last = i
			return i
		}
	}
	rule := x.sys.Instance(id).Rule
	s := &x.spans[rule]
	if s.lo > s.hi {
		*s = ruleSpan{id, id}
	} else {
		s.lo, s.hi = min(s.lo, id), max(s.hi, id)
	}
	x.last = rule
	return rule
}
