// Package bitslice computes on many states at once. A [Plane] holds the same bit of every
// state in a batch, so one logical operation on planes does the work for all of them.
//
// It has all the assembly of the virtual machine, and its only use of package unsafe.
package bitslice
