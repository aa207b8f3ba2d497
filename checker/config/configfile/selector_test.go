package configfile

import (
	"fmt"
	"strings"
	"testing"
)

// settingsCalledTTL parses a valid file.
func settingsCalledTTL(t *testing.T, name, text string) (Document, []Setting) {
	t.Helper()
	document, err := Parse(name, text)
	if err != nil {
		t.Fatal(err)
	}
	var all []Setting
	for _, s := range document.Settings {
		if strings.HasSuffix(strings.ToLower(s.Key.Name), "ttl") {
			all = append(all, s)
		}
	}
	return document, all
}

func TestSelector(t *testing.T) {
	const resources = "apiVersion: v1\nkind: Pod\nmetadata: {name: a, namespace: x}\nttl: 1\n---\n" +
		"apiVersion: v1\nkind: Job\nmetadata: {name: a}\nspec: {ttl: 2}\n---\n" +
		"apiVersion: v1\nkind: Job\nmetadata: {name: spec}\nttl: 3\n---\nkind: Job\nttl: 4"
	for _, c := range []struct{ name, text, selector, want string }{ // want has each value, and its keys below the selection
		{"a.yml", resources, "a", "1/1 2/2"},
		{"a.yml", resources, "Job", "2/2 3/1"},
		{"a.yml", resources, "Job/a.spec", "2/1"},
		{"a.yml", resources, "Pod/x/a", "1/1"},
		{"a.yml", resources, "spec", "2/1"},
		{"a.yml", resources, "4.ttl", "4/0"},
		{"a.yml", "a: {ttl: 1}", "1", ""},
		{"a.yml", "a: {b: {ttl: 1}}\nc: {b: {ttl: 2}}", "b", "1/1 2/1"},
		{"a.yml", "a: {webTtl: 1, web-ttl: 2, webttl: 3, web_ttl: {x: 1}}\nb: {web_ttl: 4}", "a.web", "1/1 2/1"},
		{"a.yml", "a: [{name: b, ttl: 1}, {name: '${B}', ttl: 2}]", "a.1", "2/1"},
		{"a.py", "class A:\n    def f(self):\n        g(ttl=1)\n    def h(self):\n        g(ttl=2)\ng(ttl=3)", "A.f", "1/2"},
		{"a.js", "const a = {\n  ttl: 1\n}\nfor (b of c) {\n  g({ttl: 2})\n}", "for", ""},
		{"a.kt", "object A {\n  val b = g(ttl = 1)\n}\nval b = g(ttl = 2)", "A.b", "1/2"},
		{"a.rb", "module A\n  def self.b\n    g(ttl: 1)\n  end\nend", "A", "1/2"},
		{"a.yml", "webAttl: 1\nwebZttl: 2\nweb0ttl: 3", "web", "1/1 2/1"},
	} {
		document, settings := settingsCalledTTL(t, c.name, c.text)
		selector := document.Outline().Selector(Steps(c.selector))
		var selected []string
		for _, s := range settings {
			if below, ok := selector.Match(s); ok {
				selected = append(selected, fmt.Sprintf("%s/%d", s.Value, below))
			}
		}
		if got := strings.Join(selected, " "); got != c.want {
			t.Errorf("#%s of %q: got %q, want %q", c.selector, c.text, got, c.want)
		}
	}
}

// A later file, a merge key or a parser may replace a setting, and these marks say how.
func TestMarksOfSettings(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"a.yml", "a: {ttl: ~}\nb: {ttl: }\nc: {ttl: !reset 5}\nd: {ttl: {}}\ne: {ttl: ''}", "null; empty; null; ; "},
		{"a.json", `{"ttl": null}`, "null"},
		{"a.yml", "ttl: 1\nttl: 2", "rival 2; "},
		{"a.xml", "<a><ttl>1</ttl>\n<ttl>2</ttl></a>", "; "},
		{"a.yml", "{{ if .a }}\nttl: 1\n{{ else }}\nttl: 2\n{{ end }}", "; "},
		{"a.yml", "x-a: &a {ttl: 1}\nb:\n  ttl: 1\n  <<: *a", "; "},
		{"a.yml", "x-a: &a {ttl: 1}\nb:\n  <<: *a\n  ttl: 2", "; "},
		{"a.yml", "web: {a: &a {ttl: 1}}\nb: {<<: *a, ttl: 2}", "; "},
		{"a.yml", "a: [--ttl=1]\nb: [{ttl: 2}]\nc: {ttl: 3}", "in a; in b; "},
		{"a.yml", "services: {a: {environment: [ttl]}}\nenvironment: [ttl=1]", "; in environment"},
		{"a.yml", "functions: {f: {ttl: 1}}\na: {functions: {g: {ttl: 2}}}", "job f; "},
		{"a.tf", "resource \"aws_lambda_function\" \"f\" {\n  ttl = 1\n}", "job f"},
		{"a.yml", "'%dev': {ttl: 1}\na: {'%dev': {ttl: 2}}", "for dev; "},
		{"a.yml", "spring: {profiles: ''}\nttl: 1\n---\na: {spring: {profiles: dev}}\nttl: 2", "; "},
		{"a.yml", "&a {ttl: 1}", ""},
	} {
		_, settings := settingsCalledTTL(t, c.name, c.text)
		var marks []string
		for _, s := range settings {
			marks = append(marks, markOf(s))
		}
		if got := strings.Join(marks, "; "); got != c.want {
			t.Errorf("%q: got %q, want %q", c.text, got, c.want)
		}
	}
}

func markOf(s Setting) string {
	switch {
	case s.Null:
		return "null"
	case s.Empty:
		return "empty"
	case s.Rival > 0:
		return fmt.Sprint("rival ", s.Rival)
	case s.Whole != nil:
		return "in " + s.Whole.String()
	case s.Job != "":
		return "job " + s.Job
	case s.Part.Conditional():
		return "for " + s.Part.Condition()
	}
	return ""
}

func TestSameResource(t *testing.T) {
	pod := &Part{Kind: "Pod", Name: "a", Namespace: "x"}
	for other, want := range map[*Part]bool{
		{Kind: "Pod", Name: "a"}: true, {Kind: "Job", Name: "a"}: false, {Kind: "Pod", Name: "b"}: false, {Kind: "Pod", Name: "a", Namespace: "y"}: false,
	} {
		if pod.SameResource(other) != want || other.SameResource(pod) != want {
			t.Errorf("%+v: want %t", other, want)
		}
	}
}

// A name that a template fills in selects nothing.
func TestResourceNames(t *testing.T) {
	for part, want := range map[*Part]string{
		{Kind: "Pod", Name: "a", Namespace: "x"}: "Pod/a Pod/x/a", {Kind: "Pod", Name: "a", Namespace: "${X}"}: "Pod/a", {Kind: "Pod", Name: "${A}"}: "", {}: "",
	} {
		if got := strings.Join(part.ResourceNames(), " "); got != want {
			t.Errorf("%+v: got %q, want %q", part, got, want)
		}
	}
}
