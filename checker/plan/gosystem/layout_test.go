package gosystem

import (
	"reflect"
	"regexp"
	"testing"
	"time"
)

func stateWithField[F any]() reflect.Type {
	return reflect.TypeFor[struct{ Client [2]struct{ f F } }]()
}

func TestInvalidStateTypes(t *testing.T) {
	type oneWordTooLarge struct {
		N   int64
		Log [1024]byte
	}
	for want, types := range map[string][]reflect.Type{
		`^the state's field Client\[0\]\.f\S* has type .*; use booleans`: {
			stateWithField[*int](), stateWithField[[]int](), stateWithField[map[int]int](), stateWithField[string](), stateWithField[any](),
			stateWithField[float64](), stateWithField[uintptr](), stateWithField[func()](), stateWithField[chan int](), stateWithField[time.Time](),
		},
		"use a struct with at least one field":                                                   {reflect.TypeFor[*struct{ N int }](), reflect.TypeFor[struct{}]()},
		"takes 1,032 bytes, and the limit is 1,024; its largest field is Log, with 1,024 bytes$": {reflect.TypeFor[oneWordTooLarge]()},
	} {
		for _, typ := range types {
			if _, err := newLayout(typ); err == nil || !regexp.MustCompile(want).MatchString(err.Error()) {
				t.Errorf("%s: got error %v, want %s", typ, err, want)
			}
		}
	}
}
