package bitslice

import "golang.org/x/sys/cpu"

// useAVX2 selects the kernels in assembly. Only tests change it. Calls through function
// variables would be slower, and would move their arguments to the heap.
var useAVX2 = cpu.X86.HasAVX2

//go:noescape
func valueAVX2(n *Number, word, fromTop int, states Plane) (k int64, where Plane)

//go:noescape
func assignAVX2(dst, src *Plane, count int, states Plane)

//go:noescape
func allZeroAVX2(planes *Plane, count int, states Plane) Plane

//go:noescape
func widenAVX2(n *Number, src *Plane, count int)

//go:noescape
func equalAVX2(n, m *Number, states Plane) Plane

//go:noescape
func lessAVX2(n, m *Number, states Plane) Plane

//go:noescape
func addAVX2(n, x, y *Number, states Plane) Plane

//go:noescape
func transposeAVX2(c *Column, planes *[64]Plane)
