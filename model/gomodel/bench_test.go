package gomodel_test

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"testing"

	"lockcheck/checker/locktest"
	"lockcheck/model/gomodel"
)

// logs takes 100 bytes, and 116 bits when it is packed.
type logs struct{ Log [4][25]uint8 } // each log's length, and then its entries

func wideLogs() *gomodel.Model[logs] {
	m := gomodel.New("logs", logs{})
	for c := range 4 {
		m.Step("A", fmt.Sprint("A appends to log ", c), func(s logs) bool { return s.Log[c][0] < 24 }, func(s *logs) {
			log := &s.Log[c]
			log[0]++
			log[log[0]] = 1
		})
	}
	m.Invariant("bounded", func(s logs) bool { return s.Log[0][0] <= 24 })
	return m
}

const peers = 3

type messageKind uint8

const (
	requests messageKind = iota + 1
	acknowledges
	releases
)

type message struct {
	Kind  messageKind
	Clock uint8
}

type channel struct {
	Length uint8
	Slot   [3]message
}

func (c *channel) push(m message) {
	c.Slot[c.Length] = m
	c.Length++
}

func (c *channel) pop() message {
	first := c.Slot[0]
	copy(c.Slot[:], c.Slot[1:])
	c.Length--
	c.Slot[len(c.Slot)-1] = message{}
	return first
}

type network struct {
	Clock   [peers]uint8
	Holds   [peers]bool
	Request [peers][peers]uint8 // the time of each peer's request, as each peer knows it, or 0
	Acked   [peers][peers]bool
	Channel [peers][peers]channel // by sender and receiver
}

func (s *network) broadcast(from int, m message) {
	for to := range peers {
		if to != from {
			s.Channel[from][to].push(m)
		}
	}
}

func (s *network) mayEnter(p int) bool {
	own := s.Request[p][p]
	for q, other := range s.Request[p] {
		isEarlier := other != 0 && (other < own || other == own && q < p)
		if q != p && (isEarlier || !s.Acked[p][q]) {
			return false
		}
	}
	return own != 0 && !s.Holds[p]
}

func (s *network) receive(from, to int) {
	switch m := s.Channel[from][to].pop(); m.Kind {
	case requests:
		s.Request[to][from] = m.Clock
		s.Clock[to] = max(s.Clock[to], m.Clock) + 1
		s.Channel[to][from].push(message{Kind: acknowledges})
	case acknowledges:
		s.Acked[to][from] = true
	case releases:
		s.Request[to][from] = 0
	}
}

// lamportMutex is Lamport's mutual exclusion over FIFO channels. No request is later than maxClock.
func lamportMutex(maxClock uint8) *gomodel.Model[network] {
	m := gomodel.New("lamport", network{Clock: [peers]uint8{1, 1, 1}})
	names := []string{"A", "B", "C"}
	for p, name := range names {
		mayRequest := func(s network) bool { return s.Request[p][p] == 0 && s.Clock[p] <= maxClock }
		m.Step(name, name+" requests the lock", mayRequest, func(s *network) {
			s.Request[p][p] = s.Clock[p]
			s.broadcast(p, message{requests, s.Clock[p]})
		})
		m.Step(name, name+" enters", func(s network) bool { return s.mayEnter(p) }, func(s *network) { s.Holds[p] = true })
		m.Step(name, name+" releases the lock", func(s network) bool { return s.Holds[p] }, func(s *network) {
			s.Holds[p] = false
			s.Clock[p]++
			s.Request[p][p] = 0
			s.Acked[p] = [peers]bool{}
			s.broadcast(p, message{Kind: releases})
		})
		for q, sender := range names {
			if q != p {
				m.Step(name, name+" hears from "+sender,
					func(s network) bool { return s.Channel[q][p].Length > 0 },
					func(s *network) { s.receive(q, p) })
			}
		}
	}
	m.Invariant("mutual-exclusion", func(s network) bool {
		holders := 0
		for _, holds := range s.Holds {
			if holds {
				holders++
			}
		}
		return holders <= 1
	})
	return m
}

// searchWithMap is the search that one would write by hand. It counts the states of a safe model.
func searchWithMap[S comparable](b *testing.B, m *gomodel.Model[S]) int64 {
	def := m.Definition()
	seen := map[S]bool{def.Starts[0]: true}
	next := new(S)
	for queue := def.Starts[:1:1]; len(queue) > 0; queue = queue[1:] {
		if !def.Conditions[0].Holds(queue[0]) {
			b.Fatalf("%+v violates the invariant", queue[0])
		}
		for i := range def.Steps {
			if !def.Steps[i].Guard(queue[0]) {
				continue
			}
			*next = queue[0]
			def.Steps[i].Effect(next)
			if !seen[*next] {
				seen[*next] = true
				queue = append(queue, *next)
			}
		}
	}
	return int64(len(seen))
}

// benchmarkSearch also reports the memory that the process holds right after a search.
func benchmarkSearch(b *testing.B, states int64, search func() int64) {
	var memory runtime.MemStats
	for b.Loop() {
		b.StopTimer()
		debug.FreeOSMemory()
		b.StartTimer()

		if n := search(); n != states {
			b.Fatalf("%d states, want %d", n, states)
		}
		runtime.ReadMemStats(&memory)
	}
	b.ReportMetric(float64(memory.Sys-memory.HeapReleased)/(1<<20), "MiB")
}

func benchmarkAgainstMap[S comparable](b *testing.B, m *gomodel.Model[S], states int64) {
	b.Run("lockcheck", func(b *testing.B) {
		benchmarkSearch(b, states, func() int64 { return locktest.SafeModel(b, m, workers(1)).Result.States })
	})
	b.Run("map", func(b *testing.B) {
		benchmarkSearch(b, states, func() int64 { return searchWithMap(b, m) })
	})
}

func BenchmarkLogs(b *testing.B)         { benchmarkAgainstMap(b, wideLogs(), 390_625) }
func BenchmarkLamportSmall(b *testing.B) { benchmarkAgainstMap(b, lamportMutex(5), 422_899) }
func BenchmarkLamportLarge(b *testing.B) { benchmarkAgainstMap(b, lamportMutex(7), 1_640_863) }
