package request

import (
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestEveryFieldHasOneRow(t *testing.T) {
	var r Request
	rows := map[uintptr]int{}
	for _, s := range Settings {
		rows[reflect.ValueOf(s.field(&r)).Pointer()]++
	}
	for _, f := range reflect.VisibleFields(reflect.TypeFor[Request]()) {
		if n := rows[reflect.ValueOf(&r).Elem().FieldByIndex(f.Index).Addr().Pointer()]; n != 1 && !f.Anonymous {
			t.Errorf("Settings has %d rows for Request.%s", n, f.Name)
		}
	}
}

func TestSchemaHasEveryKey(t *testing.T) {
	schema, err := os.ReadFile("../../out/schema/suite.v1.json")
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range Settings {
		if path := strings.Split(s.Key, "."); s.Key != "" && !strings.Contains(string(schema), `"`+path[len(path)-1]+`": {`) {
			t.Errorf("out/schema/suite.v1.json lacks %s", s.Key)
		}
	}
}

func TestValuesReturnsWhatWasSet(t *testing.T) {
	for _, s := range Of(^Commands(0)) {
		value := map[Kind]string{Text: "1048576", List: "a b", Switch: "true", Number: "7", Duration: "1m30s"}[s.Kind()]
		if s.Words != nil {
			value = s.Words[1]
		}
		var r Request
		if err := s.Set(&r, value); err != nil || !slices.Equal(s.Values(&r), []string{value}) {
			t.Errorf("--%s %s: got %q, %v", s.Flag, value, s.Values(&r), err)
		}
	}
}

func TestParseSize(t *testing.T) {
	for text, want := range map[string]int64{
		"1GiB": 1 << 30, "512MiB": 512 << 20, "1.5g": 3 << 29, "2GB": 2e9, "1048576": 1 << 20, "64 mib": 64 << 20,
		"": 0, "1": 0, "-1GiB": 0, "NaN": 0, "1e30": 0, "GiB": 0, "0x10MiB": 0,
	} {
		if n, err := ParseSize(text); (err != nil) != (want == 0) || n != want {
			t.Errorf("%q: %d, want %d (%v)", text, n, want, err)
		}
	}
}

func TestEveryRowHasAScope(t *testing.T) {
	for i, s := range Settings {
		if s.Scope == 0 {
			t.Errorf("row %d (%s) does not say what it can change", i, s.Flag)
		}
	}
}
