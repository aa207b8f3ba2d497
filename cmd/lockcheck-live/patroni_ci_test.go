//go:build ci && linux

package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"lockcheck/cmd/lockcheck-live/internal/proxy"
	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/model/effort"
)

func TestAdviceForPatroni(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	followPatroniAdvice(t, "patroni --ttl 20 --loop_wait 2 --retry_timeout 3 --etcd-addresses 3", time.Second, atRenewal)
}

// followPatroniAdvice runs Patroni with the recommended settings through an outage of each kind,
// and then cuts the primary off.
func followPatroniAdvice(t *testing.T, request string, length time.Duration, cutAt func() func(proxy.Chunk) bool) {
	a := adviceFor(t, request+" --outage "+length.String())
	if !a.Partition {
		t.Fatal("the recommendation is not safe in a partition")
	}
	settings := map[string]any{}
	for _, s := range a.Settings {
		settings[s.Name] = json.Number(s.After)
	}
	despiteLoad(t, func() error {
		c := startPatroni(t, newOutage(), settings, nil)
		defer c.stop()
		for _, kind := range []string{"fail", "hang", "silent", "lost-response"} {
			// A kind that was not required may have a lower limit.
			if err := c.survives(kind, min(length, a.figure(t, "outage", kind)*5/6)); err != nil {
				return err
			}
		}
		stopped, started := c.cutOff(cutAt(), a.figure(t, "failover", ""))
		if stopped >= started {
			return fmt.Errorf("two primaries committed: %w", errTwoHolders)
		}
		return nil
	})
}

const keepAlivePath = "/lease/keepalive"

func atRenewal() func(proxy.Chunk) bool {
	return func(c proxy.Chunk) bool { return c.Request && containing(keepAlivePath)(c.Data) }
}

// afterRenewal accepts the first request that follows a renewal, which writes the status.
func afterRenewal() func(proxy.Chunk) bool {
	renewed := false
	return func(c proxy.Chunk) bool {
		if atRenewal()(c) {
			renewed = true
			return false
		}
		return renewed && c.Request && containing("POST ")(c.Data)
	}
}

// patroniCluster is three members of etcd and two nodes of Patroni, to whose PostgreSQL servers
// a client keeps writing. The first node is the primary, and all that it sends or serves over
// HTTP goes through the outage.
type patroniCluster struct {
	*testing.T
	outage *outage
	stop   func()

	mu          sync.Mutex
	first, last [2]time.Time // commits on each node
	refused     time.Time    // the last write that the first node did not take
}

// survives reports an error if the primary stops taking writes in an outage, or soon after it.
func (c *patroniCluster) survives(kind string, length time.Duration) error {
	began := c.outage.begin(c.T, kind, length, atRenewal())
	time.Sleep(length)
	for range 2 { // by the second renewal, the cycle that the outage hit is over
		c.outage.begin(c.T, "hang", 0, atRenewal())
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.refused.After(began) {
		return fmt.Errorf("%s: the primary stepped down in an outage of %v", kind, length)
	}
	c.Logf("%s: the primary stayed through %v", kind, length)
	return nil
}

// cutOff isolates the primary for good, with connections that stay open. It returns how long after
// that it made its last commit, and the other node its first.
func (c *patroniCluster) cutOff(trigger func(proxy.Chunk) bool, failover time.Duration) (stopped, started time.Duration) {
	began := c.outage.begin(c.T, "silent", forever, trigger)
	c.waitFor("a new primary, and the end of the old one", 4*failover+longWait, func() bool {
		return !c.first[1].IsZero() && c.refused.After(c.last[0])
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	stopped, started = c.last[0].Sub(began), c.first[1].Sub(began)
	c.Logf("partition: the old primary's last commit came after %v, and the new one's first after %v", stopped.Round(100*time.Millisecond), started.Round(100*time.Millisecond))
	return stopped, started
}

func (c *patroniCluster) waitFor(what string, within time.Duration, done func() bool) {
	c.Helper()
	ctx, cancel := context.WithTimeoutCause(c.Context(), within, fmt.Errorf("no %s within %v", what, within))
	defer cancel()
	noError(c.T, server.Poll(ctx, func() (bool, error) {
		c.mu.Lock()
		defer c.mu.Unlock()
		return done(), nil
	}))
}

// patroni uses the system's Python, because PostgreSQL does not run as root, and another user may
// not be able to read root's own.
var patroni = fixture("patroni", `chmod a+x "$OUT/.."
	/usr/bin/python3 -m venv "$OUT"
	"$OUT/bin/pip" install -q -r testdata/advice/patroni.txt`)

// startPatroni starts a cluster with some dynamic settings. own adds to sections of the primary's file.
func startPatroni(t *testing.T, o *outage, settings, own map[string]any) *patroniCluster {
	program, password := filepath.Join(patroni(t), "bin/patroni"), rand.Text()
	binaries, _ := filepath.Glob("/usr/lib/postgresql/[1-9][0-9]/bin")
	if binaries == nil {
		t.Fatal("PostgreSQL is not installed")
	}
	ctx, stop := context.WithCancel(t.Context())
	c := &patroniCluster{T: t, outage: o, stop: stop}
	members := startEtcdCluster(ctx, t, func(addr string) string { return o.link(t, addr) })
	dcs := map[string]any{"postgresql": map[string]any{"parameters": map[string]any{
		"fsync": "off", "shared_buffers": "16MB", "unix_socket_directories": "", "dynamic_shared_memory_type": "mmap",
	}}}
	maps.Copy(dcs, settings)
	var nodes [2]*sql.DB
	for i := range nodes {
		api, addr := freeAddr(t), freeAddr(t)
		user := map[string]string{"username": "postgres", "password": password}
		config := map[string]any{
			"scope": "test", "name": fmt.Sprint("node", i), "watchdog": map[string]any{"mode": "off"},
			"restapi":   map[string]any{"listen": api, "connect_address": api},
			"etcd3":     map[string]any{"hosts": members.addrs, "use_proxies": true},
			"bootstrap": map[string]any{"dcs": dcs, "initdb": []any{"no-sync", "no-locale", map[string]string{"encoding": "UTF8"}}},
			"postgresql": map[string]any{
				"listen": addr, "connect_address": addr, "bin_dir": binaries[len(binaries)-1],
				"authentication": map[string]any{"superuser": user, "replication": map[string]string{"username": "replicator", "password": password}},
				"pg_hba":         []string{"host all all 127.0.0.1/32 password", "host replication all 127.0.0.1/32 password"},
				"basebackup":     []any{"no-sync", map[string]string{"checkpoint": "fast"}},
			},
		}
		if i == 0 {
			config["restapi"] = map[string]any{"listen": api, "connect_address": o.link(t, api)}
			config["etcd3"] = map[string]any{"hosts": members.advertised}
			for section, values := range own {
				maps.Copy(config[section].(map[string]any), values.(map[string]any))
			}
		}
		startPatroniNode(ctx, t, program, config)
		db, err := sql.Open("postgres", "postgres://postgres:"+password+"@"+addr+"/postgres?sslmode=disable&connect_timeout=10")
		noError(t, err)
		nodes[i] = db
		go c.write(ctx, i, db)
		c.waitFor("commit", longWait, func() bool { return !c.first[0].IsZero() })
	}
	c.waitFor("replica", longWait, func() bool {
		var streaming int
		return nodes[0].QueryRowContext(ctx, "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND application_name = 'node1'").Scan(&streaming) == nil
	})
	return c
}

// write commits to a node whenever that is a primary.
func (c *patroniCluster) write(ctx context.Context, node int, db *sql.DB) {
	defer func() { _ = db.Close() }()
	for ; ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		sent := time.Now()
		_, err := db.ExecContext(ctx, "CREATE TABLE IF NOT EXISTS writes (); INSERT INTO writes DEFAULT VALUES")
		c.mu.Lock()
		if err == nil { // the commit lies in between, so this can only widen an overlap
			c.first[node], c.last[node] = cmp.Or(c.first[node], sent), time.Now()
		} else if node == 0 {
			c.refused = time.Now()
		}
		c.mu.Unlock()
	}
}

func startPatroniNode(ctx context.Context, t *testing.T, program string, config map[string]any) {
	dir, err := os.MkdirTemp("", "lockcheck-patroni-")
	noError(t, err)
	t.Cleanup(func() {
		pid, _ := os.ReadFile(filepath.Join(dir, "data/postmaster.pid")) // Patroni starts it in a session of its own
		if n, err := strconv.Atoi(strings.Split(string(pid), "\n")[0]); err == nil && n > 0 {
			_ = syscall.Kill(n, syscall.SIGQUIT)
		}
		_ = os.RemoveAll(dir)
	})
	postgresql := config["postgresql"].(map[string]any)
	postgresql["data_dir"], postgresql["pgpass"] = filepath.Join(dir, "data"), filepath.Join(dir, "pgpass")
	text, err := json.Marshal(config) // which is YAML too
	noError(t, err)
	noError(t, os.WriteFile(filepath.Join(dir, "patroni.yml"), text, 0o644))
	cmd := exec.CommandContext(ctx, program, "patroni.yml")
	cmd.Dir, cmd.SysProcAttr = dir, &syscall.SysProcAttr{Pdeathsig: syscall.SIGTERM}
	if os.Geteuid() == 0 {
		const nobody = 65534
		cmd.SysProcAttr.Credential = &syscall.Credential{Uid: nobody, Gid: nobody}
		noError(t, os.Chown(dir, nobody, nobody))
	}
	startLogged(t, cmd)
}

// startLogged starts a server without the variables that would join it to the user's own cluster.
// It shows the end of its output if the test fails.
func startLogged(t *testing.T, cmd *exec.Cmd) {
	log, err := os.Create(filepath.Join(t.TempDir(), "output.log"))
	noError(t, err)
	cmd.Env, cmd.Stdout, cmd.Stderr = []string{"PATH=" + os.Getenv("PATH"), "HOME=" + cmd.Dir, "ETCD_UNSAFE_NO_FSYNC=true"}, log, log
	noError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Wait() // the test's context has ended it
		_ = log.Close()
		if text := readFile(t, log.Name(), ""); t.Failed() {
			t.Logf("%s printed:\n%s", filepath.Base(cmd.Path), text[max(0, len(text)-2000):])
		}
	})
}

type etcdCluster struct {
	addrs, advertised []string
	processes         []*os.Process
}

// startEtcdCluster starts three members with the default timeouts, and waits until they are ready.
// Each tells clients the address that advertise returns for its own.
func startEtcdCluster(ctx context.Context, t *testing.T, advertise func(addr string) string) (c etcdCluster) {
	var peers, names []string
	for i := range 3 {
		c.addrs, peers = append(c.addrs, freeAddr(t)), append(peers, "http://"+freeAddr(t))
		c.advertised, names = append(c.advertised, advertise(c.addrs[i])), append(names, fmt.Sprintf("member%d=%s", i, peers[i]))
	}
	for i, addr := range c.addrs {
		cmd := exec.CommandContext(ctx, "etcd", "--name", fmt.Sprint("member", i), "--data-dir", "data", "--initial-cluster", strings.Join(names, ","),
			"--listen-client-urls", "http://"+addr, "--advertise-client-urls", "http://"+c.advertised[i],
			"--listen-peer-urls", peers[i], "--initial-advertise-peer-urls", peers[i])
		cmd.Dir, cmd.SysProcAttr = t.TempDir(), &syscall.SysProcAttr{Pdeathsig: syscall.SIGKILL}
		startLogged(t, cmd)
		c.processes = append(c.processes, cmd.Process)
	}

	for _, addr := range c.addrs {
		awaitPage(t, "http://"+addr+"/health", `"health":"true"`)
		awaitPage(t, "http://"+addr+"/version", `"etcdcluster":"3.`) // Patroni exits on "not_decided"
	}
	return c
}

func pageHas(url, text string) bool {
	response, err := (&http.Client{Timeout: 5 * time.Second}).Get(url)
	if err != nil {
		return false
	}
	defer func() { _ = response.Body.Close() }()
	body, _ := io.ReadAll(response.Body)
	return strings.Contains(string(body), text)
}

func awaitPage(t *testing.T, url, text string) {
	ctx, cancel := context.WithTimeout(t.Context(), longWait)
	defer cancel()
	noError(t, server.Poll(ctx, func() (bool, error) { return pageHas(url, text), nil }))
}

func freeAddr(t *testing.T) string {
	addr, err := server.ReserveAddr()
	noError(t, err)
	return addr
}
