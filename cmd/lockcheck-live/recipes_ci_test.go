//go:build ci

package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

// recipeCase says how to run one recipe of `lockcheck code --part recipe`.
type recipeCase struct {
	worker  string          // the file in testdata/recipes that calls it
	service *server.Product // nil: the lock is in PostgreSQL
	// expire returns a function that takes an account's lock from its holder, as the
	// service does when a lease ends. Leases are long, so that load cannot end one.
	expire func(t *testing.T, r *recipeRun) func(id int) error
	guards map[string][]string // by name, the pairs of old and new text that remove a guard
}

// The read's comparison is no such guard: it only keeps an old holder from failing a newer one's job.
var tokenGuards = map[string][]string{"write guard": {"AND max_token = ", "AND max_token >= "}}

var versionGuards = map[string][]string{"comparison": {"AND version = ", "AND version >= "}}

var recipeCases = map[string]recipeCase{
	"pg-advisory": {"AdvisoryWorker.java", nil,
		expireBySQL("SELECT pg_terminate_backend(pid) FROM pg_locks WHERE locktype = 'advisory' AND objid = $1"),
		map[string][]string{"shared transaction": {`query(tx, "UPDATE`, `query(db.getConnection(), "UPDATE`, " FOR NO KEY UPDATE", ""}}},
	"row-lease": {"lease_worker.py", nil,
		expireBySQL("UPDATE leases SET lock_until = '-infinity' WHERE id = $1"),
		map[string][]string{"write guard": {"AND EXISTS (", "AND NULL IS DISTINCT FROM EXISTS (", " AND xmin = %(xmin)s::xid", ""}}},
	"redisson": {"RedissonWorker.java", server.Redis, expireRedisKey, tokenGuards},
	"curator":  {"CuratorWorker.java", server.ZooKeeper, expireZnodes, tokenGuards},
	"kazoo":    {"kazoo_worker.py", server.ZooKeeper, expireZnodes, tokenGuards},
	"etcd-go":  {"etcd/worker.go", server.Etcd, expireEtcdLeases, tokenGuards},
	"redis":    {"redis/worker.go", server.Redis, expireRedisKey, tokenGuards},
	"consul-go": {"consul/worker.go", server.Consul, expireConsulSessions,
		map[string][]string{"write guard": {"{Verb: api.KVCheckSession, Key: lockKey, Session: session},", "", "api.KVCAS", "api.KVSet"}}},

	"redsync":      {"redsync/worker.go", server.Redis, expireRedisKey, versionGuards},
	"redis-py":     {"version_worker.py", server.Redis, expireRedisKey, versionGuards},
	"node-redlock": {"worker.mjs", server.Redis, expireRedisKey, versionGuards},
	"spring-redis": {"VersionWorker.java", server.Redis, expireRedisKey, versionGuards},
}

// TestRecipes interrupts a job at each of its steps, while a second job updates the same
// balance. The recipe must lose no update, and without its guard it must. It must
// also survive its callers, and a version check must survive a failover of its lock.
func TestRecipes(t *testing.T) {
	t.Parallel()
	concurrently(t, 2, recipeCases, func(t *testing.T, c recipeCase) {
		name := filepath.Base(t.Name())
		if name != "redis-py" {
			effort.SkipBelow(t, effort.Extended)
		}
		file, text := printRecipe(t, name)
		r := newRecipeRun(t, c, text)
		t.Run("as printed", func(t *testing.T) {
			command := buildRecipe(t, c.worker, file, text, true)
			noError(t, r.losesNoUpdate(t, command))
			r.everyCaller(t, command)
			if r.versioned {
				r.everyWriteError(t, command)
			} else if c.service == server.Redis {
				r.reseedsCounter(t, command, text)
			}
		})
		for name, edits := range c.guards {
			t.Run("without the "+name, func(t *testing.T) {
				unguarded := text
				for edit := range slices.Chunk(edits, 2) {
					unguarded = replaceOnce(t, unguarded, edit[0], edit[1])
				}
				err := r.losesNoUpdate(t, buildRecipe(t, c.worker, file, unguarded, false))
				if !errors.Is(err, errLostUpdate) {
					t.Fatalf("got %v, want a lost update", err)
				}
				t.Log(err)
			})
		}
	})
}

func (r *recipeRun) losesNoUpdate(t *testing.T, command []string) error {
	if r.versioned {
		if err := r.failoverTrial(t, command); err != nil {
			return err
		}
	}
	return r.everyTrial(t, command)
}

// printRecipe returns the file name and text of a product's recipe.
func printRecipe(t *testing.T, product string, flags ...string) (file, text string) {
	dir := t.TempDir()
	noError(t, runIn(".", append([]string{program, "code", product, "--part", "recipe", "-o", dir}, flags...)...))
	files, err := os.ReadDir(dir)
	noError(t, err)
	return files[0].Name(), readFile(t, dir, files[0].Name())
}

// recipeCommand returns the command that runs a product's recipe as it is printed.
func recipeCommand(t *testing.T, product string) []string {
	file, text := printRecipe(t, product)
	return buildRecipe(t, recipeCases[product].worker, file, text, false)
}

func replaceOnce(t *testing.T, recipe, old, replacement string) string {
	t.Helper()
	if strings.Count(recipe, old) != 1 {
		t.Fatalf("the recipe does not contain %q once", old)
	}
	return strings.Replace(recipe, old, replacement, 1)
}

var recipeJars = fixture("recipe-jars", `cp testdata/recipes/pom.xml "$OUT"
	cd "$OUT"
	mvn -q -B dependency:copy-dependencies`)

// buildRecipe compiles a recipe with its worker, and returns the command that runs them.
func buildRecipe(t *testing.T, worker, file, text string, lint bool) []string {
	dir := t.TempDir()
	write := func(name, text string) string {
		noError(t, os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644))
		return filepath.Join(dir, name)
	}
	add := func(name string) string { return write(filepath.Base(name), readFile(t, "testdata/recipes", name)) }
	sources := []string{add(worker), write(file, strings.Replace(text, "\npackage accounts\n", "\npackage main\n", 1))}
	// The workers for MySQL take no lock, and share no code with the others.
	addShared := func(name string) {
		if filepath.Dir(worker) != "mysql" {
			sources = append(sources, add(name))
		}
	}
	switch filepath.Ext(file) {
	case ".java":
		classPath := dir + ":" + recipeJars(t) + "/lib/*"
		addShared("Worker.java")
		noError(t, runIn(dir, append([]string{"javac", "-J-XX:TieredStopAtLevel=1", "-Xlint:all,-auxiliaryclass", "-Werror", "-cp", classPath}, sources...)...))
		return []string{"java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", classPath, strings.TrimSuffix(filepath.Base(worker), ".java")}
	case ".py":
		bin := python(t) + "/venv/bin/"
		addShared("serve.py")
		if lint {
			noError(t, runIn(dir, bin+"ruff", "check", "--select", "E,F,W,I,B,UP,SIM", "."))
			noError(t, runIn(dir, bin+"mypy", "--strict", "--follow-untyped-imports", "--untyped-calls-exclude=kazoo", "--untyped-calls-exclude=etcd3", "."))
		}
		return []string{bin + "python", sources[0]}
	case ".mjs":
		noError(t, os.Symlink(node(t)+"/node_modules", dir+"/node_modules"))
		if lint {
			noError(t, runIn(dir, "sh", "-ec", `PATH=node_modules/.bin:$PATH
				oxlint --deny-warnings *.mjs
				tsc --allowJs --checkJs --noEmit --strict --skipLibCheck --target es2023 --module nodenext *.mjs`))
		}
		return []string{"node", sources[0]}
	default:
		addShared("serve.go")
		if lint {
			noError(t, runIn(".", append([]string{"go", "vet"}, sources...)...))
		}
		noError(t, runIn(".", append([]string{"go", "build", "-ldflags=-w", "-o", dir + "/worker"}, sources...)...))
		return []string{dir + "/worker"}
	}
}

// recipeRun is the servers of one recipe.
type recipeRun struct {
	storage, service string // addresses; service is "" if storage has the lock too
	db               *sql.DB
	consul           *api.Client // instead of db
	expire           func(id int) error
	accounts         int    // each trial has its own
	versioned        bool   // the recipe is a version check
	extension        string // of its file
}

func newRecipeRun(t *testing.T, c recipeCase, recipe string) *recipeRun {
	r := &recipeRun{versioned: strings.Contains(recipe, "version + 1"), extension: filepath.Ext(c.worker)}
	var err error
	if c.service == server.Consul {
		if _, err := exec.LookPath("consul"); err != nil {
			t.Skip(err)
		}
		r.storage = startServer(t, c.service).Addr
		r.consul, err = api.NewClient(&api.Config{Address: r.storage, Scheme: "http"})
		noError(t, err)
	} else {
		r.storage = startServer(t, server.Postgres).Addr
		r.db, err = server.OpenPostgres(r.storage)
		noError(t, err)
		t.Cleanup(func() { _ = r.db.Close() })
		for _, table := range strings.Split(recipe, "CREATE TABLE")[1:] { // from its opening comment
			table, _, _ = strings.Cut(strings.ReplaceAll(table, "//", ""), ";")
			_, err = r.db.Exec("CREATE TABLE" + table)
			noError(t, err)
		}
		if c.service != nil {
			r.service = startServer(t, c.service).Addr
		}
	}
	if c.expire != nil {
		r.expire = c.expire(t, r)
	}
	return r
}

// openAccount returns a new account with a balance of 0.
func (r *recipeRun) openAccount(t *testing.T) int {
	r.accounts++
	var err error
	if r.consul != nil {
		_, err = r.consul.KV().Put(&api.KVPair{Key: strconv.Itoa(r.accounts), Value: []byte("0")}, nil)
	} else {
		_, err = r.db.Exec("INSERT INTO accounts (id, balance) VALUES ($1, 0)", r.accounts)
	}
	noError(t, err)
	return r.accounts
}

func (r *recipeRun) balance(t *testing.T, id int) (balance int) {
	if r.consul == nil {
		noError(t, r.db.QueryRow("SELECT balance FROM accounts WHERE id = $1", id).Scan(&balance))
		return balance
	}
	pair, _, err := r.consul.KV().Get(strconv.Itoa(id), nil)
	noError(t, err)
	balance, err = strconv.Atoi(string(pair.Value))
	noError(t, err)
	return balance
}

func (r *recipeRun) expectBalance(t *testing.T, id, want int) {
	t.Helper()
	if got := r.balance(t, id); got != want {
		t.Errorf("the balance is %d, want %d", got, want)
	}
}

func expireBySQL(statement string) func(*testing.T, *recipeRun) func(int) error {
	return func(_ *testing.T, r *recipeRun) func(int) error {
		return func(id int) error {
			_, err := r.db.Exec(statement, id)
			return err
		}
	}
}

func expireRedisKey(t *testing.T, r *recipeRun) func(int) error {
	client := redis.NewClient(&redis.Options{Addr: r.service, ReadTimeout: recipePatience})
	t.Cleanup(func() { _ = client.Close() })
	return func(id int) error {
		return client.PExpire(t.Context(), fmt.Sprint("account:", id), time.Millisecond).Err()
	}
}

func expireZnodes(t *testing.T, r *recipeRun) func(int) error {
	conn, _, err := zk.Connect([]string{r.service}, recipePatience, zk.WithLogInfo(false))
	noError(t, err)
	t.Cleanup(conn.Close)
	return func(id int) error {
		parent := fmt.Sprint("/accounts/", id)
		children, _, err := conn.Children(parent)
		for _, child := range children {
			err = conn.Delete(parent+"/"+child, -1)
		}
		if errors.Is(err, zk.ErrNoNode) {
			return nil
		}
		return err
	}
}

func expireEtcdLeases(t *testing.T, r *recipeRun) func(int) error {
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{r.service}})
	noError(t, err)
	t.Cleanup(func() { _ = client.Close() })
	return func(int) error {
		ctx, cancel := context.WithTimeout(t.Context(), recipePatience)
		defer cancel()
		all, err := client.Leases(ctx) // a lease's key may still be in flight
		if err != nil {
			return err
		}
		for _, lease := range all.Leases {
			_, _ = client.Revoke(ctx, lease.ID) // the holder's own revoke may come first
		}
		return nil
	}
}

func expireConsulSessions(_ *testing.T, r *recipeRun) func(int) error {
	return func(int) error {
		sessions, _, err := r.consul.Session().List(nil)
		for _, s := range sessions {
			_, destroyErr := r.consul.Session().Destroy(s.ID, nil)
			err = errors.Join(err, destroyErr)
		}
		return err
	}
}
