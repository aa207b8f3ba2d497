package server

import (
	"fmt"
	"net"
	"os"
	"path/filepath"
	"syscall"
)

// Follow turns a [Postgres] server into a streaming standby of the one at an address.
func (s *Server) Follow(primary string) error {
	s.Stop()
	if err := os.RemoveAll(filepath.Join(s.dir, "data")); err != nil {
		return err
	}
	s.env = append(s.env, "PGPASSWORD="+postgresPassword)
	program, err := filepath.EvalSymlinks(s.program)
	if err != nil {
		return err
	}
	_, err = s.run(filepath.Join(filepath.Dir(program), "pg_basebackup"),
		"-d", "postgres://postgres@"+primary, "-D", "data", "--write-recovery-conf", "--checkpoint=fast", "--no-sync")
	if err != nil {
		return err
	}
	return s.Restart()
}

// PgBouncer returns a pooler for the [Postgres] server at an address, with the same login.
func PgBouncer(postgres, poolMode string) *Product {
	return &Product{
		name: "PgBouncer", program: "pgbouncer", elsewhere: "/usr/sbin/pgbouncer", install: "pgbouncer", stop: syscall.SIGKILL,
		ready: Postgres.ready,
		configure: func(s *Server, ports []string) error {
			if err := s.dropRoot(); err != nil {
				return err
			}
			host, port, _ := net.SplitHostPort(postgres)
			files := map[string]string{
				"users":         fmt.Sprintf("%q %q\n", "postgres", postgresPassword),
				"pgbouncer.ini": fmt.Sprintf(pgBouncerConfig, host, port, loopback, ports[0], poolMode),
			}
			for name, text := range files {
				if err := os.WriteFile(filepath.Join(s.dir, name), []byte(text), 0o644); err != nil {
					return err
				}
			}
			s.args = []string{"pgbouncer.ini"}
			return s.requireVersion(1, 12, "--version")
		},
	}
}

const pgBouncerConfig = `[databases]
postgres = host=%s port=%s
[pgbouncer]
listen_addr = %s
listen_port = %s
pool_mode = %s
unix_socket_dir =
auth_file = users
`
