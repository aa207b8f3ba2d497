package server

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestValkeyServesAsRedis(t *testing.T) {
	for _, c := range []struct{ program, prints, want string }{
		{"redis-server", "Redis server v=7.0.15", "Redis 7.0.15"},
		{"redis-server", "Valkey server v=9.1.0", "Valkey 9.1.0"},
		{"valkey-server", "Server v=7.2.5", "Valkey 7.2.5"},
	} {
		bin := t.TempDir()
		t.Setenv("PATH", bin)
		if err := os.WriteFile(filepath.Join(bin, c.program), []byte("#!/bin/sh\necho "+c.prints), 0o755); err != nil {
			t.Fatal(err)
		}
		group, _ := NewGroup(t.Context(), time.Minute)
		defer group.Close()
		s := &Server{group: group, product: Redis}
		var err error
		if s.program, err = Redis.find(); err == nil {
			err = Redis.configure(s, []string{"0"})
		}
		if err != nil || s.Version != c.want {
			t.Errorf("%+v: got %q, %v", c, s.Version, err)
		}
	}
}
