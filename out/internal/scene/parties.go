package scene

import (
	"cmp"
	"slices"
	"strings"

	"lockcheck/checker"
	"lockcheck/checker/report"
	"lockcheck/checker/report/words"
	"lockcheck/out/internal/prose"
)

// Kind is the role of a party.
type Kind string

// The roles.
const (
	Client  Kind = "client"
	Service Kind = "service"
	Node    Kind = "node" // one of several lock servers
	Storage Kind = "storage"
)

// The names of the parties that are neither clients nor nodes.
const (
	ServiceLane = "lock service"
	StorageLane = "storage"
)

// Party is a participant with a lane.
type Party struct {
	Name string `json:"name"`
	Kind Kind   `json:"kind"`
}

// Clients returns the clients that the model observes and all other actors.
func Clients(t *checker.Trace, b *Belief) []string {
	clients := slices.Clone(b.Clients)
	for i := range t.Steps {
		if actor := t.Steps[i].Actor; actor != "env" && actor != "" && !slices.Contains(clients, actor) {
			clients = append(clients, actor)
		}
	}
	return clients
}

// nodesOf returns the lock servers: the first indices of variables owned by nodes.
func nodesOf(t *checker.Trace, owners report.Owners) []string {
	var nodes []string
	for _, v := range t.Start.Vars {
		if owners.Of(v.Path) != report.Node {
			continue
		}
		if at := v.Ref().Indices(); len(at) > 0 && !slices.Contains(nodes, at[0]) {
			nodes = append(nodes, at[0])
		}
	}
	slices.SortFunc(nodes, func(a, b string) int { return cmp.Or(len(a)-len(b), cmp.Compare(a, b)) })
	return nodes
}

// LaneOf returns the party at which a step happens, taking all nodes as one
// service. The step's party or line decides, or else the client that it touches.
func LaneOf(s *checker.Step, clients []string, owners report.Owners) string {
	if s.Party == ServiceLane || s.Party == StorageLane || slices.Contains(clients, s.Party) {
		return s.Party
	}
	if s.Fault == "" {
		switch {
		case strings.HasPrefix(s.Line, serviceLine):
			return ServiceLane
		case strings.HasPrefix(s.Line, storageLine):
			return StorageLane
		}
		if slices.Contains(clients, s.Actor) {
			return s.Actor
		}
	}
	if s.Fault != "" && words.FaultOf("", s.Fault).AtService {
		return ServiceLane
	}
	for _, a := range s.Args {
		if slices.Contains(clients, a.Value) {
			return a.Value
		}
	}
	for _, ch := range s.Changes {
		if owners.Of(ch.Path) == report.History {
			continue
		}
		for _, i := range ch.Ref().Indices() {
			if slices.Contains(clients, i) {
				return i
			}
		}
	}
	return ServiceLane
}

// nodeLaneOf is [LaneOf] with a lane for each node.
func nodeLaneOf(s *checker.Step, clients, nodes []string, owners report.Owners) string {
	own := LaneOf(s, clients, owners)
	if own != ServiceLane && (s.Fault == "" || len(nodes) == 0) {
		return own
	}
	for _, a := range s.Args {
		if slices.Contains(nodes, a.Value) {
			return a.Value
		}
	}
	return own
}

// addParties orders the lanes: the first client, the service and its nodes, the
// other clients, storage. Parties that take no part get no lane.
func (s *Scene) addParties(clients, nodes, lanes []string) {
	used := func(name string) bool { return slices.Contains(lanes, name) }
	var others []Party
	for _, c := range clients {
		switch {
		case !used(c) && !s.Belief.involves(c):
		case len(s.Parties) == 0:
			s.Parties = append(s.Parties, Party{c, Client})
		default:
			others = append(others, Party{c, Client})
		}
	}
	if used(ServiceLane) {
		s.Parties = append(s.Parties, Party{ServiceLane, Service})
	}
	if slices.ContainsFunc(nodes, used) {
		for _, n := range nodes {
			s.Parties = append(s.Parties, Party{n, Node})
		}
	}
	s.Parties = append(s.Parties, others...)
	if used(StorageLane) {
		s.Parties = append(s.Parties, Party{StorageLane, Storage})
	}
}

// Lane returns the lane of a party, or -1.
func (s *Scene) Lane(name string) int {
	return slices.IndexFunc(s.Parties, func(p Party) bool { return p.Name == name })
}

// Heading returns the title of a party's lane.
func (s *Scene) Heading(p Party) string {
	switch {
	case p.Kind == Node:
		return "node " + p.Name
	case p.Kind == Service && s.HasNodes():
		return "all nodes"
	case p.Kind == Service && len(s.Belief.Clients) == 0: // not known to be a lock
		return "system"
	}
	return p.Name
}

// ShortName shortens a party's name to a width, but keeps it distinct from those of the others.
func (s *Scene) ShortName(name string, width int) string {
	var names []string
	for _, p := range s.Parties {
		names = append(names, p.Name)
	}
	return prose.Abbreviate(name, names, width)
}

// HasNodes reports whether the service consists of nodes with their own lanes.
func (s *Scene) HasNodes() bool {
	return slices.ContainsFunc(s.Parties, func(p Party) bool { return p.Kind == Node })
}

// serves reports whether a lane belongs to the service or one of its nodes.
func (s *Scene) serves(lane int) bool {
	kind := s.Parties[lane].Kind
	return kind == Service || kind == Node
}
