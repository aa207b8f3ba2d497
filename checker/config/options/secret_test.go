package options

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"lockcheck/model/effort"
)

// plantings are files of each format. Each § is a position for a name or a value.
var plantings = []struct{ product, name, text string }{
	{"mysql", "a.env", "§=§\nURL=§?wait_timeout=300\nOPTS=\"§ --wait_timeout=200\" # §\n§?wait_timeout=100\n"},
	{"mysql", "a.properties", "a[§].wait_timeout=300\nurl=§&wait_timeout=§\n"},
	{"mysql", "a.ini", "[§]\nwait_timeout = 300 ; §\ndsn = §?wait_timout=200\n"},
	{"mysql", "a.conf", "\"§\" {\n  wait_timeout = 300\n  url = \"§?wait_timeout=200\"\n}\ninclude \"§\"\n"},
	{"mysql", "a.sh", "run § --url=§?wait_timeout=300 §?wait_timeout=200\n"},
	{"mysql", "a.sql", "-- §\nCONNECT '§';\nSET wait_timeout = 300;\n"},
	{"mysql", "a.toml", "[\"§\"]\nwait_timeout = 300\n\"§\" = \"§?wait_timeout=200\"\n"},
	{"mysql", "a.json", `{"§": {"wait_timeout": 300}, "list": [{"name": "§", "wait_timeout": 200}, "§?wait_timeout=100"]}`},
	{"mysql", "a.xml", `<a id="§"><p name="§" value="§?wait_timeout=300"/><wait_timeout>200</wait_timeout></a>`},
	{"mysql", "a.tf", "resource \"§\" \"§\" {\n  wait_timeout = 300\n  url = \"§?wait_timeout=200\"\n}\n"},
	{"mysql", "a.yaml", "apiVersion: v1\nkind: \"§\"\nmetadata: {name: \"§\", namespace: \"§\"}\n\"§\": {wait_timeout: 300}\n" +
		"env: [{name: \"§\", value: \"§?wait_timeout=200\"}]\ndata:\n  a.cnf: |\n    [§]\n    wait_timeout=100\n"},
	{"mysql", "application.yml", "wait_timeout: 300\nspring.config.import: \"§\"\n---\nspring.config.activate.on-profile: \"§\"\nwait_timeout: 200\n"},
	{"mysql", "compose.yaml", "services:\n  \"§\":\n    image: \"§\"\n    env_file: \"§\"\n    environment: [\"URL=§?wait_timeout=300\", \"§\"]\n"},
	{"mysql", "chart.yaml", "{{- if eq .Values.url \"§\" `§` }}\nwait_timeout: {{ get \"§\" }}\n{{- end }}\n"},
	{"mysql", "patch.yaml", "- {op: add, path: \"/§/wait_timeout\", value: 300}\n"},
	{"sqs", "serverless.yml", "functions:\n  \"§\": {timeout: 30}\n  other: {timeout: 60}\nVisibilityTimeout: 120\n"},
	{"mysql", "a.go", "func f() {\n\tif url == \"§\" {\n\t\topen(\"§?wait_timeout=300\", M{\"§\": {\"wait_timeout\": 200}})\n\t}\n}\n"},
	{"redis-py", "a.py", "import redis\nr = redis.from_url('§')\nr.lock('§', timeout=int(getenv('§', 9)))\nr.lock('§' + f'§{a}', 5)\nr.lock('§')\nLOCKS = {'§': {'lock_timeout': 7}}\n"},
	{"shedlock-jdbc", "A.java", "@SchedulerLock(name = \"§\", lockAtMostFor = \"9m\")\nvoid a() {}\n@SchedulerLock(name = \"§\", lockAtMostFor = \"§\")\nvoid b() {}\n"},
	{"redis", "a.js", "const c = {'§': r.set(`§`, '§', {NX: true, EX: 9})}\n"},
	{"laravel", "a.php", "<?php Cache::lock('§', env('§', 9), '§');\n"},
	{"redlock-rb", "a.rb", "Redlock::Client.new(['§']).lock('§', 9000)\n"},
}

const plantedSecret = "hunter2"

var plantedAddresses = []string{
	"mysql://app:hunter2@db/app",
	"mysql://app:hunter2.hunter2/hunter2?hunter2@hunter2@db.example:3306/app",
	"app:hunter2@tcp(db)/app",
	"app:hunter2@db",
	"jdbc:oracle:thin:app/hunter2@db:1521/app",
	"redis://:" + strings.Repeat("hunter2", 40) + "@db",
	"jdbc:mysql://db/app?user=app&password=hunter2",
	"Server=db;Password=hunter2;Database=app",
	"Server=db;Uid=app;Password = hunter2;Pooling",
	"Server = db; Password =hunter2;",
	"Server=db;Pwd= hunter2;x",
	"Server=db;Password=my hunter2;",
	"db:6379,password = hunter2,",
	"user = app & password = hunter2&",
}

// everythingSaid returns all that reading a file tells its caller, also about a file beside it.
func everythingSaid(t *testing.T, s scenario) (said string) {
	settings, err := s.read([]string{s.args})
	said += fmt.Sprintf("%v %+v %+v %+v", err, settings.Echo, settings.Caveats, settings.Sources)
	for _, d := range settings.Doubts {
		said += d.Why + d.Fix()
	}
	_, judged := s.verdict([]string{s.args})
	said += judged

	settings, files := s.request([]string{s.args})
	places, caveats, err := Occurrences(t.Context(), []Check{{settings, files}}, Folder{Dir: "."})
	for i := range places {
		places[i].HadValue = nil // its address differs
	}
	said += fmt.Sprintf("%+v %+v %v", places, caveats, err)

	said += fmt.Sprint(settings.Uses(files))
	_, err = s.read([]string{s.args + "#missing"})
	return said + fmt.Sprint(err)
}

func TestNoSecretIsPrinted(t *testing.T) {
	for _, p := range plantings {
		t.Run(p.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			parts := strings.Split(p.text, "§")
			for position := 1; position < len(parts); position++ {
				for _, address := range effort.FewerRows(t, plantedAddresses[position%3:][:3], plantedAddresses) {
					text := strings.Join(parts[:position], "7") + address + strings.Join(parts[position:], "7")
					for _, name := range []string{p.name, "beside." + p.name} {
						if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
							t.Fatal(err)
						}
					}
					if said := everythingSaid(t, one(p.product, p.name, text, "")); strings.Contains(said, plantedSecret) {
						t.Errorf("%s\nleaks in %s", text, said)
					}
				}
			}
		})
	}
}

func TestPasswordThatRunsIntoAKeyIsNotPrinted(t *testing.T) {
	t.Chdir(t.TempDir())
	files := map[string]string{
		"a.yaml": `url: "§"`, "b.yaml": `args: ["§"]`, "a.cnf": "§", "a.env": `URL="§"`, "a.json": `{"url": "§"}`,
		"a.go": `func f() { open("§") }`, "a.sh": "run §",
	}
	credentials := []string{"Password = ", "Server=db;Pwd= ", "Password=", "password: ", "Server=db;Password=my ", "--password ", "API_KEY = "}
	keys := []string{"-wait_timeout=300", "_WAIT_TIMEOUT=300", ".hunter2.wait_timeout=300", "WaitTimeout=300", "-wait_timout=300",
		"-wait_timeout=300 wait_timeout=200", "-wait_timeout=300;other-wait_timeout=200"}
	for name, form := range files {
		for _, credential := range credentials {
			for _, key := range keys {
				text := strings.Replace(form, "§", credential+plantedSecret+key, 1)
				if said := everythingSaid(t, one("mysql", name, text, "")); strings.Contains(said, plantedSecret) {
					t.Errorf("%s\nleaks in %s", text, said)
				}
			}
		}
	}
}

// valueSamples have their values between « and ». Any text there may be part of a password.
var valueSamples = []struct{ product, name, text string }{
	{"mysql", "a.env", "PASSWORD=«aa;wait_timeout=30s»\nOPTS=\"«-v --wait_timeout=200»\"\nKEY=\"«a\nwait_timeout=9\n»\"\nwait_timeout=«${T:-9}»\n"},
	{"mysql", "a.properties", "url=«mysql://app@db?wait_timeout=300»\nwait_timeout=«200»\n"},
	{"mysql", "a.sh", "run «--url=db?wait_timeout=300 wait_timout=${T}» # «b»\n"},
	{"mysql", "a.json", `{"url": "«db?wait_timeout=300»", "list": ["«--wait_timeout=100»"], "doc": "«wait_timeout: 5\nb: 1»"}`},
	{"mysql", "b.yaml", "- {password: \"«a_wait_timeout»\", value: 300}\n"},
	{"mysql", "a.xml", `<a><p value="«db?wait_timeout=300»"/><wait_timeout>«200»</wait_timeout></a>`},
	{"mysql", "compose.yaml", "services:\n  db:\n    image: \"«db»\"\n    environment: [\"URL=«db?wait_timeout=300»\"]\n    command: \"«run --wait_timeout 9»\"\n"},
	{"mysql", "chart.yaml", "{{- if eq .Values.url \"«a»\" }}\nwait_timeout: {{ get \"«wait_timeout»\" }} # «c»\n{{- end }}\n"},
	{"mysql", "broken.yaml", "a: [\nurl: «db?wait_timeout=300»\n"},
	{"k8s-lease", "a.yaml", "apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - name: m\n    args: [\"«--lease-duration=90s»\", \"«--leader-elect-id=a»\"]\n" +
		"    env: [{name: A, value: \"«retry-period=$(T)»\"}]\n    command:\n    - |\n      run «--renew-deadline=9s»\n      run «--lease-duration=9s»\n"},
	{"k8s-lease", "kustomization.yaml", "patches:\n- patch: |\n    - op: add\n      path: /a\n      value: \"«--lease-duration=90s»\"\n"},
	{"mysql", "a.go", "func f() {\n\tif url == \"«a»\" {\n\t\topen(\"«db?wait_timeout=300»\", C{WaitTimeout: get(\"«b»\")}) // «c»\n\t}\n}\n"},
	{"redis-py", "a.py", "import redis\nr = redis.from_url('«redis://db»')\nr.lock('a', timeout=f('«b»'), token='«c»')\nr.lock('d', 9, fair='«e»')\n"},
}

// Two different passwords must give the same output and the same pins, so that not even a digest covers one.
func TestPasswordAtEveryPositionOfAValue(t *testing.T) {
	r := rand.New(rand.NewPCG(8, 1))
	password := func() string {
		letters := []byte("zq")
		for range 6 {
			letters = append(letters, byte('a'+r.IntN(26)))
		}
		return string(letters)
	}
	for _, sample := range valueSamples {
		t.Run(sample.name, func(t *testing.T) {
			t.Chdir(t.TempDir())
			isInValue := false
			for i, character := range sample.text {
				if isInValue && r.IntN(effort.Size(4, 1)) == 0 {
					form, first, second := pick(r, "%s", "%s", ";%s_", " %s-", "=%s", "%s.", " --%s-"), password(), password()
					said := func(word string) string {
						text := strings.NewReplacer("«", "", "»", "").Replace(sample.text[:i] + fmt.Sprintf(form, word) + sample.text[i:])
						for _, name := range []string{sample.name, "beside." + sample.name} {
							if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
								t.Fatal(err)
							}
						}
						return everythingSaid(t, one(sample.product, sample.name, text, ""))
					}
					if a, b := said(first), said(second); a != b || strings.Contains(a, first) {
						t.Fatalf("%q before %q:\n%s\n%s", form, sample.text[i:], a, b)
					}
				}
				isInValue = character == '«' || isInValue && character != '»'
			}
		})
	}
}

func TestKeyAfterAPasswordIsRead(t *testing.T) {
	checkAll(t,
		one("mysql", "a.yml", `url: "Password = hunter2-wait_timeout=300"`, "--wait-timeout 5m"),
		one("mysql", "a.yml", `url: "Password = 'a;hunter2-wait_timeout=300'"`, "--wait-timeout 5m | !hunter2"),
		one("mysql", "a.yml", "password: hunter2-wait_timeout=300", "--wait-timeout 5m | !hunter2"),
		one("mysql", "a.yml", `url: "Password = hunter2-wait_timout=300"`, "a.yml:1: | resembles wait_timeout | !hunter2"),
		one("mysql", "a.yml", `url: "password=x wait_timeout=300"`, "--wait-timeout 5m | a.yml:1: wait_timeout 300"),
		one("mysql", "a.yml", `url: "Password = x; db_wait_timeout=300"`, "--wait-timeout 5m"),
		one("mysql", "a.sh", "env PASSWORD=x DB_WAIT_TIMEOUT=300 run", "--wait-timeout 5m"),
		one("mysql", "a.sh", "run --password --db-wait-timeout=300", "--wait-timeout 5m"),
	)
}

func TestOptionOfAddressIsRead(t *testing.T) {
	checkAll(t,
		one("mysql", "a.env", "URL=mysql://app:hunter2@db/app?wait_timeout=300", "--wait-timeout 5m"),
		one("mysql", "a.yml", `"pools[mysql://app:hunter2@db].wait_timeout": 300`, "--wait-timeout 5m"),
	)
}
