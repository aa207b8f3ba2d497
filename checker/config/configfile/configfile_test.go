package configfile

import (
	"fmt"
	"strings"
	"testing"
)

var cases = []struct{ name, text, want string }{
	{"nested.yaml", "a:\n  ttl: '5s' # short\n", "2 a.ttl=5s"},
	{"documents.yaml", "---\n---\nx: 1\n---\nttl: 5s\n", "5 ttl=5s"},
	{"anchor.yaml", "x: &t 5s\nttl: *t\n", "1 ttl=5s"},
	{"merge.yaml", "x: &t {ttl: 5s}\ny: {<<: *t}\n", "1 x.ttl=5s, 1 y.ttl=5s"},
	{"args.yaml", "args:\n- --v=2\n- --ttl=5s\n- --ttl\n- 6s\n", "3 args.ttl=5s, 4 args.ttl=6s"},
	{"command.yaml", "command: run --ttl \"5s\" -Dlock.ttl=6s\n", "1 command.ttl=5s, 1 command.lock.ttl=6s"},
	{"script.yaml", "args:\n- |\n  # --ttl=1s\n  exec run \\\n    --ttl=5s \\\n    --v=2\n", "5 args.ttl=5s"},
	{"env.yaml", "env:\n- name: LOCK_TTL\n  value: '5'\n- name: TTL\n  valueFrom: {}\n", "3 env.LOCK_TTL=5, 5 env.TTL=?"},
	{"compose.yaml", "env: [TTL=5, OPTS=-Dttl=6]", "1 env.TTL=5, 1 env.ttl=6"},
	{"configmap.yaml", "a: |\n  b:\n    ttl: 5s\nc: |\n  x=1\n  ttl=6s\nd: \"x: 1\\nttl: 7s\\n\"\n", "3 a.b.ttl=5s, 6 c.ttl=6s, 7 d.ttl=7s"},
	{"placeholders.yaml", "- ttl: {{ .Values.ttl }}\n- ttl: ${TTL:5}\n- ttl: !Ref T\n- --ttl=$(TTL)\n", "1 ttl=?, 2 ttl=5?, 3 ttl=T?, 4 ttl=?"},
	{"escapes.json", "{\n\t\"x\": \"\\/\\ud83d\\ude00\",\n\t\"ttl\": 30000000\n}", "3 ttl=30000000"},
	{"a.properties", "#ttl=1\n!ttl=2\na.ttl = 5 s\nb.ttl: 6\nc.ttl=\\\n  7\nd.ttl=8 s\n", "3 a.ttl=5 s, 4 b.ttl=6, 5 c.ttl=7, 7 d.ttl=8 s"},
	{"my.cnf", "[a]\nttl=5 # short\n", "2 a.ttl=5"},
	{"hocon.conf", "cache {\n\n  ttl = 1\n}\n// ttl=2\nttl = 3 // ttl=4\n", "3 cache.ttl=1, 6 ttl=3"},
	{"template.j2", "{% if x %}\ncache:\n  ttl: 1\nlock:\n  ttl: 2\n", "3 cache.ttl=1, 5 lock.ttl=2"},
	{"value.properties", "cache.spec=ttl=5", "1 cache.spec.ttl=5"},
	{"inline.yaml", "a: 1\nb: '{\"ttl\": 5}'", "2 b.ttl=5"},
	{"no-extension", "x=1\nttl=5\n", "2 ttl=5"},
	{"a.toml", "[a.b]\nx = 1\nttl = 5_000 # ms\nc = {ttl = '6s'}\n", "3 a.b.ttl=5_000, 4 a.b.c.ttl=6s"},
	{"bad.toml", "a = 1\nb = secret\n", "bad.toml:2: invalid TOML"},
	{"a.xml", "<a>\n<!-- <ttl>1</ttl> -->\n<ttl>5</ttl>\n<p name='ttl' value='6'/>\n</a>", "3 a.ttl=5, 4 a.p.ttl=6"},
	{"bad.xml", "<a>\n</secret>", "bad.xml:2: invalid XML"},
	{"a.tf", "r \"q\" {\n  ttl = 5\n  x_ttl = var.t\n}\nvariable \"ttl\" {\n  default = \"6\"\n}\n", "2 r.q.ttl=5, 3 r.q.x_ttl=var.t?, 6 variable.ttl=6?"},
	{"bad.tf", "a = 1\nb secret = 2\n", "bad.tf:2: invalid HCL"},
	{"comments.json", "{\n// \"ttl\": 1\n\"ttl\": 5,\n}", "3 ttl=5"},
	{"helm.yaml", "{{- if .Values.on }}\nname: {{ .Name }}-x\nttl: 5s\n{{- end }}\n", "3 ttl=5s"},
	{"a.go", "// TTL: 1\nx := O{TTL: time.Minute * 2, MaxTTL: 2 * n}", "2 .O.TTL=2m, 2 .O.MaxTTL=?"},
	{"A.java", "b.withTtl(Duration.ofSeconds(5));\nint ttl = 5\n * n;", "1 .b.withTtl=5s, 2 .ttl=?"},
	{"product.js", "f({ttl: 5 * 60 * 1_000}, {ttl: 2 ** 3}, {ttl: 1.5 * 2}, {ttl: 1 + 2 * 3}, {ttl: 65536 * 65536})", "1 .f.ttl=300000, 1 .f.ttl=?, 1 .f.ttl=3, 1 .f.ttl=?, 1 .f.ttl=?"},
	{"product.go", "ttl := 2 * 60 * time.Second", "1 .ttl=120s"},
	{"regexp.js", "s.replace(/\\/*$/, /[/`]/)\nttl = 5\nx = a / b; ttl = 6 // a/b", "2 .ttl=5, 3 .ttl=6"},
	{"strings.go", "f(\"SET ttl = 5\", \"db?a=b&ttl=6\")\nf(\"try ttl=7\")\nf(`\nttl: 8`)", "1 .f.ttl=5, 1 .f.ttl=6, 2 .f.ttl=7?, 4 .f.ttl=8?"},
	{"a.kt", `f(ttl = "\${T:5}")`, "1 .f.ttl=5?"},
	{"a.php", "<?php\nf(ttl: 5);", "2 .f.ttl=5"},
	{"block.conf", "/**=anon\n/*\nttl = 1\n*/\nttl = 2\n", "5 ttl=2"},
	{"patch.yaml", "- {op: replace, path: /spec/ttl, value: 5}", "1 .spec.ttl=5"},
	{"fence.yaml", "\n```yaml\nttl: 5\n```\n", "fence.yaml:2: a Markdown code fence; keep only the text inside it"},
	{"first.yaml", "a: secret: 1\n", "first.yaml:1: invalid YAML: mapping values are not allowed in this context; correct it, or if it is a template, render it first"},
	{"a.py", "# ttl = 1\nttl: int = 5\nr.lock('a', ttl=timedelta(minutes=2))", "2 .ttl=5, 3 .r.lock.ttl=2m"},
	{"a.js", "f(a ? ttl : 1, {ttl: 5_000})", "1 .f.ttl=5_000"},
	{"pasted.yaml", "a:\n  ttl:\u00a05\n", "2 a.ttl=5"},
	{"broken.yaml", "a: 1\nb: *secret\n", "broken.yaml:2: invalid YAML: an alias has no anchor; correct it, or if it is a template, render it first"},
	{"late.yaml", "# a\na:\n  b: 1\n c: 2\nd: 3\n", "late.yaml:4: invalid YAML: did not find expected key; correct it, or if it is a template, render it first"},
	{"tab.yaml", "a:\n\tsecret: 1\n", "tab.yaml:2: invalid YAML: a tab in the indentation; use spaces"},
	{"deep.js", strings.Repeat("f(", 200), "deep.js: its aliases expand too far, or it has more than 100 levels of nesting"},
	{"cycle.yaml", "a: &a [*a, *a]", "cycle.yaml: its aliases expand too far, or it has more than 100 levels of nesting"},
}

func TestParse(t *testing.T) {
	for _, c := range cases {
		document, err := Parse(c.name, c.text)
		var got []string
		for _, s := range document.Settings {
			if !strings.HasSuffix(strings.ToLower(s.Key.Name), "ttl") || s.Kind == Collection {
				continue
			}
			if s.Kind != Literal {
				s.Value += "?"
			}
			got = append(got, fmt.Sprintf("%d %s=%s", s.Line, strings.Join(s.Key.Path(9), "."), s.Value))
		}
		if err != nil {
			got = []string{err.Error()}
		}
		if got := strings.Join(got, ", "); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, c := range cases {
		f.Add(c.text)
	}
	for _, text := range commented {
		f.Add(text)
	}
	f.Add("const A = 2 * B, B = flag.Duration(\"b\", time.Second, \"\")\nf(ttl: A * 3, x: timedelta(hours=1))")
	f.Add("import redis as kv\nr = kv.Redis()\nr.lock('a', (9 - 1) * 2).set(k, v, {NX: true, ...o}, 'EX', 5)\n[(new WithoutOverlapping(k))->expireAfter(5)]")
	f.Add("from redis.lock import Lock as L\nT = 5\nclass A(L):\n  def f(self):\n    l: L = r.lock(k, 9, T)\n    l.timeout = 2\n    g(r.lock, RLock::lock)\n    m.lock 'a', 1")
	f.Add("const o = {NX: true, ...(a ? {EX: 1} : b)} as const\no.PX = 2\nr.set(k, v, {EX: 5, ...o}, ['GET', ...p])\nObject.assign({a: 1}, o)")
	f.Add("from ..a.b import *\nheld = r.lock(k, 9, **o)\nheld.acquire(1, token=t)\nheld.sleep = 2\nr.setnx('a' + b, 1)\nr.expire(f'a{b}', 9)")
	f.Add("RLock l = redisson.getLock(\"a\");\nl.lockAsync(1);\nredisson.getLock(k).tryLock(1, 2, SECONDS, 3, 4);\nc.Obtain(x, k, t, &o)")
	f.Add("#!/bin/sh\n[ -f a ] && . \"$(dirname \"$0\")/a\"; source b\nrun Password = a;ttl=5")
	f.Add("apiVersion: kustomize.config.k8s.io/v1\nresources: &a [a, *a]\npatches: [{path: b, target: {name: c}}]")
	f.Fuzz(func(t *testing.T, text string) {
		for _, name := range []string{"a", "a.yaml", "a.properties", "a.json", "a.toml", "a.xml", "a.tf", "a.go", "a.py", "a.kt", "a.cs", "a.js", "a.php", "a.rb", "a.sql.j2"} {
			document, err := Parse(name, text)
			if err != nil && strings.Contains(err.Error(), "secret") {
				t.Errorf("the error quotes the file: %v", err)
			}
			for _, s := range document.Settings {
				if s.Line < 1 || s.Key == nil || s.Address == nil || s.Part == nil {
					t.Errorf("%+v", s)
				}
				if len(document.Locks) > 0 {
					document.IsNoLease(&s, document.Locks[0]) // must not panic
				}
			}
		}
	})
}
