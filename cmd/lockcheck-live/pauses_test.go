//go:build ci && exhaustive

package main

import (
	"bufio"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"

	"lockcheck/cmd/lockcheck-live/internal/server"
)

// The experiment in docs/live.md: no pause that lockcheck calls safe may cost a real
// library its lock. It depends on timing, so it runs by hand on an idle machine.

const experimentLease = 6 * time.Second

func output(t *testing.T, name string, args ...string) []byte {
	t.Helper()
	text, err := exec.Command(name, args...).Output()
	if err != nil {
		t.Fatalf("%s %v: %v\n%s", name, args, err, text)
	}
	return text
}

func TestPausesEtcd(t *testing.T) {
	holder := filepath.Join(t.TempDir(), "holder")
	output(t, "go", "build", "-o", holder, "./testdata/holders/etcd")
	addr := startServer(t, server.Etcd).Addr
	client, err := clientv3.NewFromURL(addr)
	noError(t, err)
	measurePauses(t, "etcdctl --ttl", []string{holder, addr}, func(name string) bool {
		found, err := client.Get(t.Context(), name+"/", clientv3.WithPrefix())
		return err == nil && found.Count > 0
	})
}

func TestPausesRedisson(t *testing.T) {
	dir := t.TempDir()
	output(t, "mvn", "-q", "-f", "testdata/holders", "dependency:build-classpath", "-Dmdep.outputFile="+filepath.Join(dir, "classpath"))
	classPath := dir + ":" + readFile(t, dir, "classpath")
	output(t, "javac", "-Xlint", "-cp", classPath, "-d", dir, "testdata/holders/RedissonHolder.java")
	addr := startServer(t, server.Redis).Addr
	client := redis.NewClient(&redis.Options{Addr: addr})
	measurePauses(t, "redisson --ttl", []string{"java", "-XX:TieredStopAtLevel=1", "-cp", classPath, "RedissonHolder", addr}, func(name string) bool {
		return client.Exists(t.Context(), name).Val() > 0
	})
}

func TestPausesKazoo(t *testing.T) {
	addr := startServer(t, server.ZooKeeper).Addr
	conn, _, err := zk.Connect([]string{addr}, time.Minute, zk.WithLogInfo(false))
	noError(t, err)
	defer conn.Close()
	measurePauses(t, "kazoo --session-timeout", []string{"/usr/bin/python3", "testdata/holders/kazoo_holder.py", addr}, func(name string) bool {
		nodes, _, _ := conn.Children(name)
		return len(nodes) > 0
	})
}

// measurePauses suspends holders at points 200 ms apart, over more than one renewal
// cycle: one for the longest safe pause, and one until the server drops its lock.
func measurePauses(t *testing.T, product string, holder []string, held func(name string) bool) {
	var threshold struct {
		LastSafe string `json:"last_safe"`
	}
	noError(t, json.Unmarshal(output(t, program, strings.Fields(fmt.Sprintf(
		"threshold %s %v --vary max-pause --faults pause=1 --travel 50ms --step 10ms --to %[2]v --format json", product, experimentLease))...), &threshold))
	safe, err := time.ParseDuration(threshold.LastSafe)
	noError(t, err)

	var trials sync.WaitGroup
	lostAfter := make([]time.Duration, 14)
	for i := range 2 * len(lostAfter) {
		name, phase := fmt.Sprintf("/lock%d", i), experimentLease/2+time.Duration(i/2)*200*time.Millisecond
		cmd := exec.Command(holder[0], slices.Concat(holder[1:], []string{name, fmt.Sprint(experimentLease.Seconds())})...)
		_, err := cmd.StdinPipe()
		noError(t, err)
		stdout, err := cmd.StdoutPipe()
		noError(t, err)
		noError(t, cmd.Start())
		_, err = bufio.NewReader(stdout).ReadString('\n')
		noError(t, err)
		trials.Go(func() {
			defer func() { _, _ = cmd.Process.Kill(), cmd.Wait() }()
			time.Sleep(phase)
			_ = cmd.Process.Signal(syscall.SIGSTOP)
			paused := time.Now()
			if i%2 == 0 {
				for held(name) && time.Since(paused) < 2*experimentLease {
					time.Sleep(10 * time.Millisecond)
				}
				lostAfter[i/2] = time.Since(paused).Round(10 * time.Millisecond)
				return
			}
			time.Sleep(safe)
			_ = cmd.Process.Signal(syscall.SIGCONT)
			time.Sleep(experimentLease)
			if !held(name) {
				t.Errorf("a pause of %v, %v after acquiring, lost the lock", safe, phase)
			}
		})
	}
	trials.Wait()
	t.Logf("predicted safe up to %v; lost after %v", safe, lostAfter)
	if slices.Min(lostAfter) <= safe {
		t.Error("the lock was lost within a pause that lockcheck calls safe")
	}
}
