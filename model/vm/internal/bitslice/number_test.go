package bitslice

import "testing"

func TestSharedNumbersHaveTheirValues(t *testing.T) {
	all := FirstStates(States)
	for i := range CommonNumbers {
		want := LeastCommon + int64(i)
		if got, where := CommonNumbers[i].AnyValue(all); got != want || where != all {
			t.Fatalf("the constant %d is %d in the states %x", want, got, where)
		}
	}
	if got := UndefinedNumber.Undefined(all); got != all {
		t.Errorf("the undefined constant is undefined only in the states %x", got)
	}
}
