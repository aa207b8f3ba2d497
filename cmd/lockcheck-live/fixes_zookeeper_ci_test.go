//go:build ci

package main

import (
	"errors"
	"fmt"
	"os/exec"
	"strconv"
	"strings"
	"testing"

	"github.com/go-zookeeper/zk"

	"lockcheck/cmd/lockcheck-live/internal/server"
	"lockcheck/specs"
)

var zooKeeperFixes = []fixTrial{
	{"ZooKeeper: the czxid", tryCzxid, []string{
		"Use the czxid of your own znode as the token, not its sequence number.",
		"use the czxid of your own znode as the token",
		"the parent is never removed",
	}},
	{"Curator: sequence numbers", tryCuratorsParent, nil},
	{"ZooKeeper: a retried delete", tryRetriedDelete, []string{"a delete is retried until it succeeds or the znode is gone"}},
}

func dialZooKeeper(t *testing.T, addr string) *zk.Conn {
	conn, _, err := zk.Connect([]string{addr}, recipePatience, zk.WithLogInfo(false))
	noError(t, err)
	t.Cleanup(conn.Close)
	return conn
}

// A's znode is gone, and the empty parent is removed, as a container is.
func tryCzxid(t *testing.T) {
	conn := dialZooKeeper(t, startServer(t, server.ZooKeeper.Stock()).Addr)
	acl := zk.WorldACL(zk.PermAll)
	hold := func() (sequence, czxid int64) {
		path := must(conn.Create("/lock/n-", nil, zk.FlagEphemeral|zk.FlagSequence, acl))(t)
		_, znode, err := conn.Get(path)
		noError(t, err)
		noError(t, conn.Delete(path, -1))
		return 1 + must(strconv.ParseInt(strings.TrimPrefix(path, "/lock/n-"), 10, 64))(t), znode.Czxid
	}
	must(conn.Create("/lock", nil, 0, acl))(t)
	oldSequence, oldCzxid := hold()
	sequence, _ := hold()
	expectNoHarm(t, "a parent that stays", staleWriteLands(t, oldSequence, sequence))

	noError(t, conn.Delete("/lock", -1))
	must(conn.Create("/lock", nil, 0, acl))(t)
	sequence, czxid := hold()
	expectHarm(t, "the sequence number", staleWriteLands(t, oldSequence, sequence))
	expectNoHarm(t, "the czxid", staleWriteLands(t, oldCzxid, czxid))
}

// Nobody deletes the parent here: Curator creates a container, which the server removes if it finds it empty.
func tryCuratorsParent(t *testing.T) {
	dir := javaFixes(t)
	cmd := exec.Command("java", "-cp", dir+":"+dir+"/lib/*", "CuratorTokens", startServer(t, server.ZooKeeper.Stock()).Addr)
	var oldSequence, oldCzxid, sequence, czxid int64
	must(fmt.Sscan(string(must(cmd.Output())(t)), &oldSequence, &oldCzxid, &sequence, &czxid))(t)
	expectHarm(t, "the sequence number", staleWriteLands(t, 1+oldSequence, 1+sequence))
	expectNoHarm(t, "the czxid", staleWriteLands(t, oldCzxid, czxid))

	if curator, _ := specs.Find("curator"); curator.Params["parent"] != "container" {
		t.Errorf("the catalogue has --parent %q", curator.Params["parent"])
	}
}

// A's first delete is lost, or else its response is.
func tryRetriedDelete(t *testing.T) {
	conn := dialZooKeeper(t, startServer(t, server.ZooKeeper.Stock()).Addr)
	neverEnds := func(deleteArrives, acceptsGone bool) bool {
		path := must(conn.Create("/n-", nil, zk.FlagEphemeral|zk.FlagSequence, zk.WorldACL(zk.PermAll)))(t)
		if deleteArrives {
			noError(t, conn.Delete(path, -1))
		}
		for range 3 {
			if err := conn.Delete(path, -1); err == nil || acceptsGone && errors.Is(err, zk.ErrNoNode) {
				stays, _, err := conn.Exists(path)
				noError(t, err)
				return stays
			}
		}
		return true
	}
	expectNoHarm(t, "a retry after a lost request", neverEnds(false, true))
	expectCure(t, "end to the retries once the znode is gone", func(fixed bool) bool { return neverEnds(true, fixed) })
}
