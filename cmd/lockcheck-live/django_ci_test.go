//go:build ci

package main

import (
	"os/exec"
	"path/filepath"
	"testing"

	"lockcheck/model/effort"
)

var django = fixture("django", `python3 -m venv "$OUT"
	"$OUT/bin/pip" install -q --no-compile django==5.2.20 django-redis==7.0.0 redis==8.2.1`)

// This is why --config refuses such a call: the second argument is the version of the key.
func TestDjangoLockExpiresOnlyWithTimeout(t *testing.T) {
	effort.SkipBelow(t, effort.Extended)
	t.Parallel()
	s, r := stockRedis(t)
	must(exec.Command(filepath.Join(django(t), "bin/python"), "testdata/fixes/django_lock.py", s.Addr).Output())(t)
	const neverExpires = int64(-1)
	if ttl := r.do("TTL", ":3600:second"); ttl != neverExpires {
		t.Errorf("with a second argument, the TTL is %v", ttl)
	}
	if ttl := r.do("TTL", ":1:named").(int64); ttl <= 0 {
		t.Errorf("with timeout, the TTL is %v", ttl)
	}
}
