//go:build ci

package main

import (
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// The examples with their pinned libraries.
var (
	python = fixture("python", `cp examples/python/*.py "$OUT"
		python3 -m venv "$OUT/venv"
		"$OUT/venv/bin/pip" install -q -r examples/python/requirements.txt
		"$OUT/venv/bin/pip" install -q --no-compile -r testdata/lint-requirements.txt
		"$OUT/venv/bin/pip" install -q --target "$OUT/venv/old" redis==2.10.6
		sed 's,ttl_ms / 1000,&\, lock_class=redis.lock.Lock,' "$OUT/redis_lock.py" >"$OUT/venv/old/without_lua.py"`)
	node = fixture("node", `cp examples/node/*.js* "$OUT"
		cd "$OUT"
		npm ci --ignore-scripts --no-audit --no-fund --prefer-offline`)
	java = fixture("java", `cp examples/java/*.* "$OUT"
		cd "$OUT"
		mvn -q -B dependency:copy-dependencies
		javac -Xlint:all -Werror -cp 'lib/*' *.java`)
)

// example returns the command that runs a file of the directory examples.
func example(t *testing.T, file string) []string {
	switch name, language, _ := strings.Cut(file, "."); language {
	case "py":
		return []string{filepath.Join(python(t), "venv/bin/python"), filepath.Join(python(t), file)}
	case "js":
		return []string{"node", filepath.Join(node(t), file)}
	case "java":
		return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", java(t) + ":" + java(t) + "/lib/*", name}
	default:
		return []string{filepath.Join(goPrograms(t), name)}
	}
}

func TestExamplesLint(t *testing.T) {
	t.Parallel()
	noError(t, runIn(python(t), "sh", "-ec", `venv/bin/ruff check --select E,F,W,I,B,UP,SIM --line-length 100 *.py
		venv/bin/ruff format --check --line-length 100 *.py
		venv/bin/mypy --strict --follow-untyped-imports --untyped-calls-exclude kazoo *.py`))
	noError(t, runIn(node(t), "npm", "run", "lint"))
	java(t)
	if strings.Contains(readFile(t, "examples/node", "package-lock.json"), `"resolved"`) {
		t.Error("package-lock.json names a registry; install with --omit-lockfile-registry-resolved")
	}
	if !strings.Contains(readFile(t, "../../docs", "live.md"), "```python\n"+readFile(t, "examples/python", "redis_lock.py")+"```") {
		t.Error("docs/live.md does not show redis_lock.py as it is")
	}
}

func TestExamples(t *testing.T) {
	t.Parallel()
	type exampleCase struct {
		file, flags string
		violates    string
		schedule    string // the only one to run without the tag exhaustive; "-" is none
	}
	concurrently(t, 2, map[string]exampleCase{
		"redis-py":         {"redis_lock.py", "--target redis", "", ""},
		"redis-py 2.10.6":  {"venv/old/without_lua.py", "--target redis", wrongRelease + " recoverable", "release.2:delay-response"},
		"PostgreSQL":       {"postgres_lock.py", "--target postgres", "", "renew.1:delay-request"},
		"kazoo":            {"kazoo_lock.py", "--target zookeeper --lease 2s", "", "acquired:pause"},
		"ioredis upstream": {"redis_lock.js", "--upstream", "", "release.1:delay-request"},
		"BullMQ":           {"bullmq_lock.js", "--target redis --lease 2s", exclusion, "-"},
		"Redisson":         {"RedissonLock.java", "--target redis --lease 3s", exclusion, "-"},
		"Curator":          {"CuratorLock.java", "--target zookeeper --lease 3s", "", "acquired:partition"},
		"etcd":             {"etcd.go", "--target etcd --lease 2s", exclusion, "acquired:crash"},
		"Consul":           {"consul_lock.py", "--target consul", "", "-"},
	}, func(t *testing.T, c exampleCase) {
		args, want := strings.Fields(c.flags), strings.Fields(c.violates)
		if !exhaustive && c.schedule != "" {
			if c.schedule == "-" {
				t.Skip("it needs the tag exhaustive")
			}
			args = append(args, "--replay", c.schedule)
			want = slices.DeleteFunc(want, func(p string) bool { return p != wrongRelease })
		}
		if _, err := exec.LookPath("consul"); err != nil && slices.Contains(args, "consul") {
			t.Skip(err)
		}
		if args[0] == "--upstream" {
			args = slices.Insert(args, 1, startServer(t, server.Redis).Addr)
		}
		expectViolations(t, slices.Concat(args, []string{"--timeout", "2m"}, example(t, c.file)), want, nil)
	})
}
