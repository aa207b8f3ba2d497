//go:build ci

package main

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// generate runs lockcheck code and returns the directory with its files.
func generate(t *testing.T, args string) string {
	t.Helper()
	dir := t.TempDir()
	if output, err := exec.Command(program, strings.Fields("code "+args+" -o "+dir)...).CombinedOutput(); err != nil {
		t.Fatalf("code %s: %v\n%s", args, err, output)
	}
	return dir
}

// TestGeneratedClients runs testdata/clients under the race detector. An overlay
// supplies the generated packages that it imports.
func TestGeneratedClients(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	overlay := map[string]string{}
	for name, args := range map[string]string{
		"redis":     "ttl-fencing --renewal checked --ttl 3s",
		"redlock":   "redlock --nodes 3 --ttl 6s --max-wait 2s",
		"etcd":      "etcd-fencing --ttl 3s",
		"zookeeper": "zkqueue-fencing --session-timeout 3s --renew 1s",
		"curator":   "curator",
		"kazoo":     "kazoo",
		"consul":    "chubby-sequencer --lease 10s --renew 2s --own-lease 8s --lock-delay absent",
	} {
		files, err := filepath.Glob(filepath.Join(generate(t, args), "*.go"))
		noError(t, err)
		for _, file := range files {
			overlay[filepath.Join("generated", name, filepath.Base(file))] = file
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": overlay})
	noError(t, err)
	file := filepath.Join(t.TempDir(), "overlay.json")
	noError(t, os.WriteFile(file, text, 0o644))
	// vet needs the packages on disk; out/code/compiled vets them.
	cmd := exec.Command("go", "test", "-v", "-race", "-vet=off", "-count=1", "-parallel=8", "-overlay", file, "./testdata/clients")
	cmd.Env = append(os.Environ(), "CGO_ENABLED=1") // for -race
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("%v\n%s", err, output)
	}
	for _, skipped := range regexp.MustCompile(`--- SKIP: (\S+)`).FindAllSubmatch(output, -1) {
		t.Run(string(skipped[1]), func(t *testing.T) { t.Skip("testdata/clients skipped it") })
	}
}

func startServer(t *testing.T, product *server.Product) *server.Server {
	t.Helper()
	return must(tryServer(t, product))(t)
}

func readFile(t *testing.T, dir, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(dir, name))
	noError(t, err)
	return string(text)
}

func TestGuardPartOnPostgres(t *testing.T) {
	db, err := server.OpenPostgres(startServer(t, server.Postgres).Addr)
	noError(t, err)
	defer func() { _ = db.Close() }()
	dir := generate(t, "ttl --guard token-owner --part guard")
	schema := readFile(t, dir, "store.sql")
	_, err = db.Exec(schema + schema + "INSERT INTO protected (id, body) VALUES ('x', '')")
	noError(t, err)
	write := regexp.MustCompile(`UPDATE[^;]*`).FindString(readFile(t, dir, "guard.sql"))
	for _, w := range []struct {
		token int
		owner string
		rows  int64
	}{{2, "B", 1}, {2, "B", 1}, {2, "A", 0}, {1, "A", 0}, {3, "A", 1}} {
		result, err := db.Exec(write, "x", "body", w.token, w.owner)
		noError(t, err)
		if rows, _ := result.RowsAffected(); rows != w.rows {
			t.Errorf("%+v: %d rows changed", w, rows)
		}
	}
}

func TestScriptsPartOnRedis(t *testing.T) {
	client := redis.NewClient(&redis.Options{Addr: startServer(t, server.Redis).Addr})
	defer func() { _ = client.Close() }()
	dir := generate(t, "ttl-fencing --renewal checked --part scripts")
	for _, c := range []struct {
		script, owner string
		want          int
	}{{"acquire", "A", 1}, {"acquire", "B", 0}, {"renewal", "B", 0}, {"renewal", "A", 1}, {"release", "B", 0}, {"release", "A", 1}, {"acquire", "B", 2}} {
		if got, err := client.Eval(t.Context(), readFile(t, dir, c.script+".lua"), []string{"lock", "token"}, c.owner, 600_000).Int(); err != nil || got != c.want {
			t.Errorf("%+v: got %d, %v", c, got, err)
		}
	}

	noError(t, client.Set(t.Context(), "token", largeCounter, 0).Err())
	token, err := client.Eval(t.Context(), readFile(t, dir, "acquire.lua"), []string{"other lock", "token"}, "A", 600_000).Int64()
	if err != nil || token != largeCounter+1 {
		t.Errorf("the token after %d is %d, %v", largeCounter, token, err)
	}
}
