package explore

import (
	"fmt"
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
)

// exchangePhases are the phases whose exchanges get faults.
var exchangePhases = []phase{acquiring, holding, renewing, releasing, waiting}

// fault is something that happens to client A.
type fault string

const (
	loseRequest   fault = "lose-request"
	loseResponse  fault = "lose-response"
	delayRequest  fault = "delay-request"
	delayResponse fault = "delay-response"
	partition     fault = "partition"
	pause         fault = "pause"
	crash         fault = "crash"
)

var (
	allFaults     = []fault{loseRequest, loseResponse, delayRequest, delayResponse, partition, pause, crash}
	processFaults = []fault{partition, pause, crash} // they need no exchange
)

// kind is the name that lockcheck gives the fault.
func (f fault) kind() string {
	switch f {
	case loseRequest, loseResponse:
		return "loss"
	case delayRequest, delayResponse:
		return "delay"
	}
	return string(f)
}

func (f fault) lasts() bool { return f != crash && f.kind() != "loss" }

// The workloads without a fault.
const (
	solo      = "solo"      // A and B use different locks
	plain     = "plain"     // B waits for A
	contended = "contended" // A waits for B
	longHold  = "long-hold" // A holds to the end of its validity
	handover  = "handover"  // B arrives after A has released
)

// afterAcquired is the point at which A prints that it has the lock.
const afterAcquired = "acquired"

// Schedule is a workload without a fault, or one fault at one point.
type Schedule struct {
	workload string
	phase    phase
	exchange int // counts the distinct exchanges of the phase from 1; 0 is afterAcquired
	fault    fault
	duration time.Duration // 0: until the rival has acquired
}

// Fault returns lockcheck's name for the schedule's fault, or "".
func (s Schedule) Fault() string { return s.fault.kind() }

// Point names the exchange or moment at which the fault starts, or is "".
func (s Schedule) Point() string {
	switch {
	case s.fault == "":
		return ""
	case s.exchange == 0:
		return afterAcquired
	}
	return fmt.Sprintf("%s.%d", s.phase, s.exchange)
}

// String returns the text that [ParseSchedule] reads.
func (s Schedule) String() string {
	switch {
	case s.fault == "":
		return s.workload
	case s.duration > 0:
		return fmt.Sprintf("%s:%s:%v", s.Point(), s.fault, s.duration)
	}
	return fmt.Sprintf("%s:%s", s.Point(), s.fault)
}

// ParseSchedule reads a workload's name or POINT:FAULT[:DURATION].
func ParseSchedule(text string) (Schedule, error) {
	if slices.Contains([]string{plain, contended, longHold, handover}, text) {
		return Schedule{workload: text}, nil
	}
	point, rest, _ := strings.Cut(text, ":")
	name, duration, timed := strings.Cut(rest, ":")
	s := Schedule{phase: holding, fault: fault(name)}
	valid := slices.Contains(processFaults, s.fault)
	if point != afterAcquired {
		name, number, _ := strings.Cut(point, ".")
		s.phase = phase(name)
		s.exchange, _ = strconv.Atoi(number)
		valid = slices.Contains(exchangePhases, s.phase) && s.exchange > 0 && slices.Contains(allFaults, s.fault)
	}
	if timed {
		s.duration, _ = time.ParseDuration(duration)
		valid = valid && s.duration > 0 && s.fault.lasts()
	}
	if !valid {
		return Schedule{}, fmt.Errorf("%q is not a schedule; a report prints one, such as release.1:delay-request", text)
	}
	return s, nil
}

// plan lists the schedules with a fault, given the number of distinct exchanges in each phase.
func plan(exchanges map[phase]int, lease time.Duration) []Schedule {
	var all []Schedule
	for _, f := range processFaults {
		all = append(all, Schedule{phase: holding, fault: f})
	}
	for _, p := range exchangePhases {
		for n := 1; n <= exchanges[p]; n++ {
			for _, f := range allFaults {
				s := Schedule{phase: p, exchange: n, fault: f}
				all = append(all, s)
				if s.delaysGrant() {
					s.duration = lease / 2
					all = append(all, s)
				}
			}
		}
	}
	return all
}

// delaysGrant reports whether the schedule delays a response from which a client may
// count its validity. A short delay that still succeeds is then a case of its own.
func (s Schedule) delaysGrant() bool {
	return s.fault == delayResponse && s.phase != releasing && s.phase != waiting
}
