package murphi

import (
	"strings"
	"testing"

	"lockcheck/model/murphi/syntax"
)

// saysUndefined has the word in each place that accepts it. It has 3 states.
const saysUndefined = `type id: 1..2;
var owner: id;
function is_free(other: id): boolean; begin return isundefined(owner) & isundefined(other); end;
procedure give(next: id); begin if isundefined(next) then owner := undefined; else owner := next; end; end;
startstate begin give(undefined); end;
ruleset i: id do rule "Acquire" is_free(UNDEFINED) ==> begin give(i); end; end;
rule "Release" !is_free(undefined) ==> begin give(undefined); end;
`

func checkedModel(t *testing.T, text string) *syntax.Model {
	t.Helper()
	m, diags := syntax.Parse(&syntax.Source{Name: "m", Text: text})
	if diags = append(diags, Check(m, CheckOptions{})...); diags.HasErrors() {
		t.Fatalf("%v\n%s", diags, text)
	}
	return m
}

func TestExportLacksTheWordUndefined(t *testing.T) {
	m := checkedModel(t, saysUndefined)
	before := syntax.Print(m)

	text := Export(m, ExportOptions{})
	checkedModel(t, text)
	for _, want := range []string{"undefine owner;", "give(undefined_give_next)", "is_free(undefined_is_free_other) ==>"} {
		if !strings.Contains(text, want) {
			t.Errorf("%s is missing:\n%s", want, text)
		}
	}
	if strings.Contains(strings.ToLower(text), "undefined)") {
		t.Errorf("an argument is left:\n%s", text)
	}
	if after := syntax.Print(m); after != before {
		t.Errorf("the export has changed the model:\n%s", after)
	}
}
