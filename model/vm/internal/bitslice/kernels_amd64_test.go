package bitslice

import "testing"

// With AVX2, no other test runs the portable kernels. Both kinds must give the results that
// checkKernels calculates, on the same inputs.
func TestPortableKernelsAgreeWithArithmetic(t *testing.T) {
	before := useAVX2
	t.Cleanup(func() { useAVX2 = before })
	useAVX2 = false
	checkKernels(t)
}
