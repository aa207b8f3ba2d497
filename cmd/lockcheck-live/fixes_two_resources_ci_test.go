//go:build ci

package main

import (
	"fmt"
	"testing"
)

const oneStore = "keep both resources in one store, and check their shared highest token in each write's transaction"

var twoResourceFixes = []fixTrial{
	{"Two resources", tryTwoResources, []string{
		oneStore,
		oneStore + ". For separate stores, a new holder must instead record its token in both (--guard seal) before it writes",
		"a new holder records its token in both resources before it writes either, and each write checks the token atomically",
	}},
}

// A, with token 1, pauses just before it writes the second resource. B, with token 2, writes the first.
func tryTwoResources(t *testing.T) {
	db := postgresDialect.start(t)
	_, r := stockRedis(t)
	db.run("CREATE TABLE fence AS SELECT 0 AS token", "CREATE TABLE resources AS SELECT generate_series(1, 2) AS id, 0 AS writer")
	a, b := newSession(t, db.pool), newSession(t, db.pool)
	reset := func() {
		db.run("UPDATE fence SET token = 0", "UPDATE resources SET writer = 0")
		r.do("FLUSHALL")
	}

	// Each of these reports whether the store accepted the token.
	record := func(s *session, token int) bool {
		return s.run(fmt.Sprintf("UPDATE fence SET token = %d WHERE token <= %[1]d RETURNING 1", token)) == 1
	}
	writeRow := func(s *session, id, token int) bool {
		s.run("BEGIN")
		defer s.run("COMMIT")
		return record(s, token) && s.run(fmt.Sprintf("UPDATE resources SET writer = %d WHERE id = %d RETURNING 1", token, id)) == 1
	}
	inRedis := func(token int, action string) bool {
		const check = "if tonumber(redis.call('GET', 'token') or 0) > tonumber(ARGV[1]) then return 0 end redis.call('SET', 'token', ARGV[1]) "
		return r.do("EVAL", check+action+" return 1", 0, token) == int64(1)
	}
	const write = "redis.call('SET', 'resource', ARGV[1])"

	passedCheck := record(a, 1)
	expectHarm(t, "a shared token in another store", passedCheck && writeRow(b, 1, 2) && r.do("SET", "resource", 1) == "OK")

	reset()
	if !writeRow(a, 1, 1) || !writeRow(b, 1, 2) {
		t.Fatal("a holder cannot write")
	}
	expectNoHarm(t, "a shared token in each write's transaction", writeRow(a, 2, 1))

	expectCure(t, "token in both stores first", func(fixed bool) bool {
		reset()
		if fixed && !(record(b, 2) && inRedis(2, "")) || !writeRow(b, 1, 2) {
			t.Fatal("the new holder is rejected")
		}
		return inRedis(1, write)
	})
}
