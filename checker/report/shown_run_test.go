package report

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"lockcheck/checker"
)

// fill gives every field of a report that is still empty a value.
func fill(v reflect.Value) {
	if !v.IsZero() || !v.CanSet() {
		return
	}
	switch v.Kind() {
	case reflect.Bool:
		v.SetBool(true)
	case reflect.Int:
		v.SetInt(1)
	case reflect.String:
		v.SetString("x")
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 1, 1))
	case reflect.Map:
		v.Set(reflect.MakeMap(v.Type()))
	case reflect.Func:
		v.Set(reflect.MakeFunc(v.Type(), nil))
	case reflect.Struct:
		for i := range v.NumField() {
			fill(v.Field(i))
		}
	default:
	}
}

func filledReport() *Report {
	violation := checker.PropertyResult{Name: "p", Decision: checker.Violated, Trace: &checker.Trace{}}
	r := &Report{Result: &checker.Result{Properties: []checker.PropertyResult{violation}}}
	fields := reflect.ValueOf(r).Elem()
	for i := range fields.NumField() {
		fill(fields.Field(i))
	}
	return r
}

func emptyFields(r *Report) (names []string) {
	fields := reflect.ValueOf(r).Elem()
	for i := range fields.NumField() {
		if fields.Field(i).IsZero() {
			names = append(names, fields.Type().Field(i).Name)
		}
	}
	slices.Sort(names)
	return names
}

// A new field of Report fails this test until it is kept by a constructor or listed here.
func TestAnotherRunGetsNothingThatDescribesTheFirst(t *testing.T) {
	const (
		aboutTheRun  = "Branches Chosen Counterfactual Downtime Faultless FaultlessUndecided FewerFaults NeededFaults OnlyIf Tie"
		aboutTheHarm = "AllShortest Background Bounded Diagnosis Exposure FaultlessRun FurtherFlaws Margin Next Notes Remedies Single Work"
	)
	r := filledReport()
	r.FaultlessRun = filledReport()
	r.Chosen = nil // or it would be shown instead
	for dropped, derived := range map[string]*Report{
		aboutTheRun:                      r.WithFaultlessRun(),
		aboutTheRun + " " + aboutTheHarm: r.Showing(*r.Violation(), "command"),
	} {
		want := slices.Sorted(strings.FieldsSeq(dropped))
		if got := emptyFields(derived); !slices.Equal(got, want) {
			t.Errorf("the empty fields are\n%v, want\n%v", got, want)
		}
	}
}
