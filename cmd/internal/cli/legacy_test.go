package cli

import (
	"testing"

	"lockcheck/checker/verify"
)

func prepareForTest(t *testing.T, file string, flags []string) (*verify.Plan, any, any) {
	return planForTest(t, file, flags), nil, nil
}
