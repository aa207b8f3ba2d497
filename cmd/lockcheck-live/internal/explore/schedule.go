package explore

import (
	"fmt"
	"math/bits"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// phase is what a client is doing.
type phase string

const (
	starting  phase = "start"
	idle      phase = "idle"
	acquiring phase = "acquire"
	waiting   phase = "wait" // acquiring a lock that B holds
	holding   phase = "hold"
	renewing  phase = "renew"
	releasing phase = "release"
	finished  phase = "finished"

	// Only schedules have these. A is waiting, and B has crashed with the lock.
	takingOver        phase = "takeover"       // C arrives when the fault starts
	takingOverJointly phase = "joint-takeover" // C has been waiting too
	takingOverLate    phase = "late-takeover"  // C arrives a lease later, and D after A's request
)

// call merges the phases in which a client runs the same code.
func (p phase) call() phase {
	switch p {
	case waiting, takingOver, takingOverJointly, takingOverLate:
		return acquiring
	case finished:
		return releasing
	}
	return p
}

// exchangePhases are the phases whose exchanges get faults.
var exchangePhases = []phase{acquiring, holding, renewing, releasing, waiting}

// The workloads without a fault.
const (
	solo      = "solo"      // A and B use different locks
	plain     = "plain"     // B waits for A
	contended = "contended" // A waits for B
	longHold  = "long-hold" // A holds to the end of its validity
	handover  = "handover"  // B arrives after A has released
)

const (
	afterReady    = "ready"    // the point before A's first call
	afterAcquired = "acquired" // the point at which A prints that it has the lock
	untilReleased = "released" // the duration of a fault that outlasts B's hold
	untilAcquired = "acquired" // that of one that outlasts A's wait
)

// Schedule is a workload without a fault, or a fault at one point, which a second may follow.
type Schedule struct {
	workload string
	phase    phase
	exchange int // counts the distinct exchanges of the phase from 1; 0 is afterReady or afterAcquired
	fault    fault
	nodes    nodeSet

	// The rest of the link of a recurrence. Both are 0 for the first request of its shape.
	after, earlier int

	// Without one of these, a fault lasts until the rival has acquired.
	duration     time.Duration
	outlastsHold bool // it lasts until B has released
	outlastsWait bool // it lasts until A has acquired

	// A partition at A's next renewal, connections that fail for the duration, or a
	// server's fault once A has acquired.
	then      fault
	thenNodes nodeSet

	lease time.Duration // replaces that of the test, unless it is 0
}

// Faults returns lockcheck's names for the schedule's faults.
func (s Schedule) Faults() []string {
	var kinds []string
	if s.inTakeover() {
		kinds = append(kinds, crash.kind())
	}
	for _, f := range []fault{s.fault, s.then} {
		if f != "" {
			kinds = append(kinds, f.kind())
		}
	}
	return kinds
}

// ServerFault returns the name of the schedule's fault of a server, or "".
func (s Schedule) ServerFault() string {
	if f, _ := s.serverFault(); f != "" {
		return f.kind()
	}
	return ""
}

func (s Schedule) serverFault() (f fault, node int) {
	switch {
	case s.fault.hitsServer():
		return s.fault, max(0, bits.Len(uint(s.nodes))-1)
	case s.then.hitsServer():
		return s.then, max(0, bits.Len(uint(s.thenNodes))-1)
	}
	return "", 0
}

// Nodes returns how many servers the schedule needs.
func (s Schedule) Nodes() int { return max(1, bits.Len(uint(s.nodes|s.thenNodes))) }

// Lease returns the schedule's own lease, or 0 if it has that of the test.
func (s Schedule) Lease() time.Duration { return s.lease }

// MinorityDown reports whether A has to acquire without some servers.
func (s Schedule) MinorityDown() bool { return s.phase == idle }

// Reaps reports whether the schedule deletes the holder's key.
func (s Schedule) Reaps() bool { return s.fault == reap }

func (s Schedule) inTakeover() bool {
	return s.phase == takingOver || s.phase == takingOverJointly || s.phase == takingOverLate
}

// Point names the exchange or moment at which the fault starts, or is "".
func (s Schedule) Point() string {
	switch {
	case s.fault == "":
		return ""
	case s.MinorityDown():
		return afterReady
	case s.exchange == 0:
		return afterAcquired
	case s.earlier > 0:
		return fmt.Sprintf("%s.%d-after-%dx%d", s.phase, s.exchange, s.after, s.earlier+1)
	case s.after > 0:
		return fmt.Sprintf("%s.%d-after-%d", s.phase, s.exchange, s.after)
	}
	return fmt.Sprintf("%s.%d", s.phase, s.exchange)
}

// String returns the text that [ParseSchedule] reads.
func (s Schedule) String() string {
	text := s.workload
	if s.fault != "" {
		text = fmt.Sprintf("%s:%s%v", s.Point(), s.fault, s.nodes)
	}
	switch {
	case s.outlastsHold:
		text += ":" + untilReleased
	case s.outlastsWait:
		text += ":" + untilAcquired
	case s.duration > 0:
		text += ":" + s.duration.String()
	}
	if s.then != "" {
		text += fmt.Sprintf("+%s%v", s.then, s.thenNodes)
	}
	if s.lease > 0 {
		text += "/" + s.lease.String()
	}
	return text
}

// ParseSchedule reads a workload's name or POINT:FAULT[@NODES][:DURATION][+FAULT[@NODE]].
// Either may end with a slash and [FractionalLease].
func ParseSchedule(text string) (Schedule, error) {
	var lease time.Duration
	body, hasLease := strings.CutSuffix(text, "/"+FractionalLease.String())
	if hasLease {
		lease = FractionalLease
	}
	if slices.Contains([]string{plain, contended, longHold, handover}, body) {
		return Schedule{workload: body, lease: lease}, nil
	}
	first, second, hasSecond := strings.Cut(body, "+")
	point, rest, _ := strings.Cut(first, ":")
	name, duration, hasDuration := strings.Cut(rest, ":")
	s := Schedule{phase: holding, outlastsHold: duration == untilReleased, outlastsWait: duration == untilAcquired, lease: lease}
	s.fault, s.nodes = parseFault(name)
	s.then, s.thenNodes = parseFault(second)
	s.duration, _ = time.ParseDuration(duration)
	if point == afterReady {
		s.phase = idle
	} else if point != afterAcquired {
		s.parsePoint(point)
	}
	wellFormed := (point == afterReady || point == afterAcquired || s.exchange > 0) && name == string(s.fault)+s.nodes.String() && second == string(s.then)+s.thenNodes.String() &&
		hasSecond == (s.then != "") && hasDuration == s.timed()
	if !wellFormed || !s.playable() {
		return Schedule{}, fmt.Errorf("%q is not a schedule; a report prints one, such as release.1:delay-request", text)
	}
	return s, nil
}

var exchangePoint = regexp.MustCompile(`^([a-z-]+)\.(\d+)(?:-after-([1-9]\d{0,5})(?:x([2-9]))?)?$`)

// parsePoint reads PHASE.N[-after-M[xK]]. It leaves the exchange at 0 if the text is invalid.
func (s *Schedule) parsePoint(text string) {
	parts := exchangePoint.FindStringSubmatch(text)
	if parts == nil {
		return
	}
	s.phase = phase(parts[1])
	s.exchange, _ = strconv.Atoi(parts[2])
	s.after, _ = strconv.Atoi(parts[3])
	times, _ := strconv.Atoi(parts[4])
	s.earlier = max(0, times-1)
}

func (s Schedule) timed() bool { return s.duration > 0 || s.outlastsHold || s.outlastsWait }

func (s Schedule) playable() bool {
	timed, single := s.timed(), func(nodes nodeSet) bool { return len(nodes.members()) <= 1 }
	switch {
	case s.inTakeover():
		at := Schedule{phase: s.phase, exchange: s.exchange, after: s.after, earlier: s.earlier}
		return s == at.with(delayRequest, 0) || s == at.with(delayResponse, 0) && s.phase != takingOverLate
	case s.fault == reap:
		return s == holderReaped
	case s.exchange == 0 && !slices.Contains(idleFaults, s.fault):
		return false
	case s.exchange > 0 && !(slices.Contains(exchangePhases, s.phase) && slices.Contains(exchangeFaults, s.fault)):
		return false
	case s.MinorityDown():
		return s == Schedule{phase: idle, fault: s.fault, nodes: s.nodes} && s.fault.failsAtOnce() && s.nodes != 0
	case s.outlastsWait && (s.phase != waiting || s.fault != delayRequest), s.lease > 0 && s.phase == waiting:
		return false
	case s.then == refuse:
		return s.phase == acquiring && s.fault == loseResponse && s.duration > 0 && s.thenNodes == 0
	case timed && !s.fault.lasts(), s.fault.hitsServer() && !single(s.nodes):
		return false
	case s.then == partition:
		return s.delaysGrant() && s.duration > 0 && s.thenNodes == 0
	case s.then.hitsServer():
		return s.phase == acquiring && s.fault.kind() == "partition" && !timed && single(s.thenNodes)
	}
	return s.then == "" && s.thenNodes == 0
}

// delaysGrant reports whether the schedule delays a response from which a client may
// count its validity. A short delay that still succeeds is then a case of its own.
func (s Schedule) delaysGrant() bool {
	return s.fault == delayResponse && s.phase != releasing && s.phase != waiting && !s.inTakeover()
}
