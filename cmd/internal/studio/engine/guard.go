package engine

import (
	"fmt"
	"strings"

	"lockcheck/checker/trace"
)

// sent is a write on its way to storage.
type sent struct {
	client string
	number int  // of the write under its grant
	stray  bool // it is a copy, or one that its sender has given up
	token  int  // 0: none
	stamp  int  // of its grant; by what the service knows it
}

// sentOf is the write that a client has sent, or of which a copy is on its way.
func sentOf(s state, client string, stray bool) sent {
	if stray {
		return sent{client, s.number("loose[%s].number", client), true, s.number("loose[%s].token", client), s.number("loose[%s].stamp", client)}
	}
	c := sent{client: client, number: max(1, s.number("work[%s].sent", client)), token: s.number("shown[%s].token", client)}
	for _, path := range []string{"at[%s].value", "at[%s].hold", "at[%s].key", "entry[%s][mine]"} {
		if s.has(path, client) {
			c.stamp = s.number(path, client)
			break
		}
	}
	return c
}

// guard is the guard of storage, as part/guard.murphi has it. A test compares the
// two.
type guard struct {
	rule              string
	first, shared     bool // only the first resource checks; two have one mark
	writes, resources int
}

func (v *view) guard() guard {
	g := guard{rule: v.param("guard"), first: v.param("registers") == "first-only", shared: v.param("registers") == "shared", writes: 1, resources: 1}
	if g.rule == "" {
		g.rule = "none"
	}
	if v.param("writes") == "2" {
		g.writes = 2
	}
	if v.param("workload") == "two-resources" {
		g.resources = 2
	}
	return g
}

// resource is what write number n goes to.
func (g guard) resource(n int) int {
	if n > g.writes {
		return 2
	}
	return 1
}

func (g guard) looksAway(n int) bool { return g.first && g.resource(n) == 2 }

// mark is the resource that has the mark for a resource.
func (g guard) mark(r int) int {
	if g.shared {
		return 1
	}
	return r
}

// keepsMark reports whether storage remembers the highest token.
func (g guard) keepsMark() bool {
	return g.rule != "none" && g.rule != "refuse-all" && !strings.HasPrefix(g.rule, "in-store")
}

// judge says whether storage takes a write, and why, with the numbers. highest
// is the highest token that it has taken, be it remembered or not.
func (g guard) judge(s state, c sent, highest int) (accepted bool, reason string) {
	m := g.mark(g.resource(c.number))
	mark := s.number("mark[%d]", m)
	switch {
	case g.looksAway(c.number):
		return true, "the second resource does not check tokens"
	case g.rule == "none" && c.token != 0 && c.token < highest:
		return true, fmt.Sprintf("without fencing, token %d is accepted after %d", c.token, highest)
	case g.rule == "none":
		return true, "without fencing, every write is accepted"
	case g.rule == "refuse-all":
		return false, "refuse-all rejects every write"
	case strings.HasPrefix(g.rule, "in-store"):
		return g.judgeByRecord(s, c, m)
	case c.token < mark:
		return false, fmt.Sprintf("token %d is older than token %d", c.token, mark)
	case c.token == mark && mark != 0:
		return g.judgeEqual(s, c, m, mark)
	case g.readsHaveMark() && c.token < s.number("read_mark"):
		return false, fmt.Sprintf("token %d is older than token %d, which has read", c.token, s.number("read_mark"))
	case mark == 0:
		return g.rule != "reject-lower-or-equal" || c.token > 0, fmt.Sprintf("token %d is the first", c.token)
	}
	return true, fmt.Sprintf("token %d is newer than token %d", c.token, mark)
}

// readsHaveMark reports whether reads raise a mark of their own.
func (g guard) readsHaveMark() bool {
	return g.rule == "reject-lower-or-equal" || g.rule == "token-sequence"
}

// judgeEqual judges a write with the highest token, once more.
func (g guard) judgeEqual(s state, c sent, m, mark int) (accepted bool, reason string) {
	switch g.rule {
	case "reject-lower-or-equal":
		return false, fmt.Sprintf("token %d was already used", mark)
	case "token-owner":
		if owner := s.get("mark_owner[%d]", m); owner != c.client {
			return false, fmt.Sprintf("token %d belongs to %s", mark, owner)
		}
		return true, fmt.Sprintf("token %d belongs to the same client", c.token)
	case "token-sequence":
		last := s.number("mark_seq[%d]", m)
		if c.number <= last {
			return false, fmt.Sprintf("under token %d, write %d does not follow write %d", mark, c.number, last)
		}
		if read := s.number("read_mark"); c.token < read {
			return false, fmt.Sprintf("token %d is older than token %d, which has read", c.token, read)
		}
		return true, fmt.Sprintf("under token %d, write %d follows write %d", c.token, c.number, last)
	}
	return true, fmt.Sprintf("token %d is still the newest", mark)
}

// judgeByRecord judges by the lock service's own record, which is in the same
// store.
func (g guard) judgeByRecord(s state, c sent, m int) (accepted bool, reason string) {
	if !current(s, c) {
		return false, fmt.Sprintf("the lock record does not match %s's grant", c.client)
	}
	if g.rule == "in-store-sequence" && s.number("mark_grant[%d]", m) == c.stamp && c.number <= s.number("mark_seq[%d]", m) {
		return false, fmt.Sprintf("write %d does not follow write %d", c.number, s.number("mark_seq[%d]", m))
	}
	return true, fmt.Sprintf("the lock record matches %s's grant", c.client)
}

// current reports whether the lock service's record is that of the grant of a
// write: is_current of the specs.
func current(s state, c sent) bool {
	switch {
	case s.has("lease"): // ttl
		return s.get("owner") == c.client && s.number("lease") == c.stamp
	case s.has("delayed"): // chubby
		return s.get("owner") == c.client && s.get("delayed") == "false" && s.number("latest") == c.stamp
	case s.has("ended[%s]", c.client): // zkqueue: any entry with that number
		for path, value := range s.vars {
			if trace.ParseRef(path).Root == "entry" && c.stamp != 0 && value == fmt.Sprint(c.stamp) {
				return true
			}
		}
		return false
	}
	return c.stamp != 0 && s.number("entry[%s][mine]", c.client) == c.stamp // etcd
}
