package explore

import (
	"slices"
	"strconv"
	"strings"
)

// fault is something that happens to client A, or to a server.
type fault string

const (
	loseRequest   fault = "lose-request"
	loseResponse  fault = "lose-response"
	delayRequest  fault = "delay-request"
	delayResponse fault = "delay-response"
	partition     fault = "partition" // traffic is held
	refuse        fault = "refuse"    // connections are reset, and so are new ones
	down          fault = "down"      // connections are reset, and new ones get ECONNREFUSED
	pause         fault = "pause"
	crash         fault = "crash"
	reset         fault = "reset" // of the holder's idle connections
	reap          fault = Reap    // the holder's key is deleted
	clockJump     fault = ClockJump
	restart       fault = Restart
)

var (
	exchangeFaults = []fault{loseRequest, loseResponse, delayRequest, delayResponse, partition, refuse, down, pause, crash}
	idleFaults     = []fault{partition, refuse, down, pause, crash, reset, reap, clockJump, restart} // they need no exchange
)

// The kinds of fault that need [Options.Servers].
const (
	Reap      = "reap"
	ClockJump = "clock-jump"
	Restart   = "restart"
)

// The kinds of fault, by the names that lockcheck gives them.
var (
	ClientFaults  = []string{"crash", "delay", "loss", "partition", "pause", "reset"} // they work with any server
	DefaultFaults = append(slices.Clone(ClientFaults), Reap)                          // on Redis
	ServerFaults  = []string{ClockJump, Restart}                                      // they break every Redis lock
)

func (f fault) kind() string {
	switch f {
	case loseRequest, loseResponse:
		return "loss"
	case delayRequest, delayResponse:
		return "delay"
	case refuse, down:
		return string(partition)
	}
	return string(f)
}

func (f fault) lasts() bool {
	return slices.Contains([]string{"delay", "partition", "pause"}, f.kind())
}

// failsAtOnce reports whether A's requests end in an error instead of a timeout.
func (f fault) failsAtOnce() bool { return f == refuse || f == down }

func (f fault) hitsServer() bool { return f == clockJump || f == restart }

func (f fault) hitsResponse() bool { return f == loseResponse || f == delayResponse }

// MaxNodes is the most servers that a test can have.
const MaxNodes = 9

// nodeSet has a bit for each server. The empty set stands for all of them.
type nodeSet uint16

// nodeRange returns the servers from index first up to, but not including, end.
func nodeRange(first, end int) nodeSet { return 1<<end - 1<<first }

func (s nodeSet) has(node int) bool { return s == 0 || s&(1<<node) != 0 }

// members returns the indexes of a set that is not empty.
func (s nodeSet) members() []int {
	var all []int
	for node := range MaxNodes {
		if s&(1<<node) != 0 {
			all = append(all, node)
		}
	}
	return all
}

// String numbers the servers from 1, as in "@2,3".
func (s nodeSet) String() string {
	if s == 0 {
		return ""
	}
	var numbers []string
	for _, node := range s.members() {
		numbers = append(numbers, strconv.Itoa(node+1))
	}
	return "@" + strings.Join(numbers, ",")
}

// parseFault reads FAULT[@NODES]. It leaves out what is invalid.
func parseFault(text string) (fault, nodeSet) {
	name, numbers, _ := strings.Cut(text, "@")
	var nodes nodeSet
	for number := range strings.SplitSeq(numbers, ",") {
		if n, _ := strconv.Atoi(number); 1 <= n && n <= MaxNodes {
			nodes |= 1 << (n - 1)
		}
	}
	return fault(name), nodes
}
