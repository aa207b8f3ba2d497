//go:build !amd64

package bitslice

const useAVX2 = false

// These functions are never called. They let kernels.go compile.

func assignAVX2(_, _ *Plane, _ int, _ Plane) {}
func widenAVX2(*Number, *Plane, int)         {}
func transposeAVX2(*Column, *[64]Plane)      {}

func valueAVX2(*Number, int, int, Plane) (_ int64, _ Plane) { return }
func allZeroAVX2(*Plane, int, Plane) (_ Plane)              { return }
func equalAVX2(_, _ *Number, _ Plane) (_ Plane)             { return }
func lessAVX2(_, _ *Number, _ Plane) (_ Plane)              { return }
func addAVX2(_, _, _ *Number, _ Plane) (_ Plane)            { return }
