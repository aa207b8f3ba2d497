package server

import (
	"cmp"
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	_ "github.com/lib/pq" // registers the driver "postgres"
)

// ErrNotInstalled is wrapped by the error for a missing server program.
var ErrNotInstalled = errors.New("is not installed")

// Product says how to run one kind of server.
type Product struct {
	name        string
	program     string
	fork        string // the name of a compatible product, whose program serves too
	forkProgram string
	elsewhere   string // pattern for a program that is not on PATH
	install     string // the package that has it
	stop        syscall.Signal
	configure   func(s *Server, ports []string) error // sets s.args and s.Version
	ready       func(ctx context.Context, addr string) bool
	stock       bool
	settings    []string // further arguments of the server
}

// Stock returns the product with its default settings, apart from its address, files and login and
// the given arguments. Otherwise a server is tuned for speed and short leases.
func (p *Product) Stock(settings ...string) *Product {
	stock := *p
	stock.stock = true
	stock.settings = settings
	return &stock
}

// tuning returns settings that a stock server does without.
func (s *Server) tuning(settings ...string) []string {
	if s.product.stock {
		return nil
	}
	return settings
}

// Redis has no persistence, so a restart loses its keys.
var Redis = &Product{
	name: "Redis", program: "redis-server", install: "redis-server", stop: syscall.SIGKILL,
	fork: "Valkey", forkProgram: "valkey-server",
	ready: responds("PING\r\nQUIT\r\n", "+PONG"),
	configure: func(s *Server, ports []string) error {
		s.args = []string{"--bind", loopback, "--port", ports[0]}
		s.args = append(s.args, s.tuning("--save", "", "--appendonly", "no",
			"--repl-diskless-sync", "yes", "--repl-diskless-sync-delay", "0", "--repl-diskless-load", "swapdb")...)
		return s.requireVersion(6, 0, "--version")
	},
}

// Etcd is a single member with fast elections, which allows leases of one second.
var Etcd = &Product{
	name: "etcd", program: "etcd", install: "etcd-server", stop: syscall.SIGKILL,
	ready: responds("GET /health HTTP/1.0\r\n\r\n", `"health":"true"`),
	configure: func(s *Server, ports []string) error {
		client, peer := "http://"+s.Addr, "http://"+loopback+":"+ports[1]
		s.args = []string{"--data-dir", "data", "--listen-client-urls", client, "--advertise-client-urls", client,
			"--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer, "--initial-cluster", "default=" + peer}
		s.args = append(s.args, s.tuning("--heartbeat-interval", "20", "--election-timeout", "200")...)
		// A busy disk would stall it for longer than a lease. Versions without the option ignore it.
		s.env = s.tuning("ETCD_UNSAFE_NO_FSYNC=true")
		return s.requireVersion(3, 4, "--version")
	},
}

// ZooKeeper is a standalone server with ticks of 100 ms. It comes from
// ZOOKEEPER_HOME if that is set, otherwise from Debian's package.
var ZooKeeper = &Product{
	name: "ZooKeeper", program: "java", install: "zookeeper", stop: syscall.SIGKILL,
	ready: responds("srvr", "Mode: standalone"),
	configure: func(s *Server, ports []string) error {
		classPath := "/usr/share/java/zookeeper.jar"
		if home := os.Getenv("ZOOKEEPER_HOME"); home != "" {
			classPath = filepath.Join(home, "lib", "*")
		}
		if found, _ := filepath.Glob(classPath); found == nil {
			return s.product.missing(classPath)
		}
		java := func(args ...string) []string {
			return append([]string{"-Xmx128m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData", "-cp", classPath}, args...)
		}
		s.args = java("org.apache.zookeeper.server.ZooKeeperServerMain", "./zoo.cfg")
		config := fmt.Sprintf("dataDir=./data\nclientPortAddress=%s\nclientPort=%s\nadmin.enableServer=false\n", loopback, ports[0])
		config += strings.Join(s.tuning("tickTime=100", "maxSessionTimeout=600000", "maxClientCnxns=0", "forceSync=no", "preAllocSize=1024"), "\n")
		if err := os.WriteFile(filepath.Join(s.dir, "zoo.cfg"), []byte(config), 0o600); err != nil {
			return err
		}
		return s.requireVersion(3, 5, java("org.apache.zookeeper.Version")...)
	},
}

// Postgres is a new cluster. SIGQUIT stops it at once but frees its shared memory.
var Postgres = &Product{
	name: "PostgreSQL", program: "postgres", elsewhere: "/usr/lib/postgresql/[1-9][0-9]/bin/postgres", install: "postgresql", stop: syscall.SIGQUIT,
	ready: func(ctx context.Context, addr string) bool {
		db, err := OpenPostgres(addr)
		return err == nil && errors.Join(db.PingContext(ctx), db.Close()) == nil
	},
	configure: func(s *Server, ports []string) error {
		if err := s.requireVersion(12, 0, "--version"); err != nil {
			return err
		}
		if err := s.dropRoot(); err != nil {
			return err
		}
		s.args = []string{"-D", "data", "-h", loopback, "-p", ports[0], "-k", "", "-c", "dynamic_shared_memory_type=mmap"}
		s.args = append(s.args, s.tuning("-c", "fsync=off", "-c", "shared_buffers=16MB")...)
		if err := os.WriteFile(filepath.Join(s.dir, "password"), []byte(postgresPassword), 0o644); err != nil {
			return err
		}
		_, err := s.run(filepath.Join(filepath.Dir(s.program), "initdb"),
			"-D", "data", "-U", "postgres", "-A", "password", "--pwfile", "password", "--no-sync", "--no-locale", "-E", "UTF8")
		return err
	},
}

// dropRoot lets a server that refuses to run as root run as the user nobody.
func (s *Server) dropRoot() error {
	if os.Geteuid() != 0 {
		return nil
	}
	const nobody = 65534
	s.user = &syscall.Credential{Uid: nobody, Gid: nobody}
	return os.Chown(s.dir, nobody, nobody)
}

// postgresPassword keeps other local users out: a superuser can run programs.
var postgresPassword = rand.Text()

// OpenPostgres returns a connection pool for a [Postgres] server or its proxy.
func OpenPostgres(addr string) (*sql.DB, error) {
	return sql.Open("postgres", "postgres://postgres:"+postgresPassword+"@"+addr+"/postgres?sslmode=disable&connect_timeout=10&hostaddr="+loopback)
}

// PostgresEnv replaces libpq's variables in env with the login of a [Postgres] server,
// so that a client cannot end up at the user's own. at gives those for an address.
func PostgresEnv(env []string) (login []string, at func(addr string) []string) {
	login = slices.DeleteFunc(slices.Clone(env), func(v string) bool { return strings.HasPrefix(v, "PG") })
	login = append(login, "PGUSER=postgres", "PGPASSWORD="+postgresPassword, "PGDATABASE=postgres", "PGSSLMODE=disable")
	return login, func(addr string) []string {
		host, port, _ := net.SplitHostPort(addr)
		return []string{"PGHOST=" + host, "PGPORT=" + port}
	}
}

// MySQL is a new instance with the database "test", whose user root has [MySQLPassword].
var MySQL = &Product{
	name: "MySQL", program: "mysqld", install: "mysql-server", stop: syscall.SIGKILL,
	ready: responds("\x01\x00\x00\x01\x00", "_password"), // the greeting names the way to log in
	configure: func(s *Server, ports []string) error {
		if err := s.requireVersion(8, 0, "--version"); err != nil {
			return err
		}
		common, setup, err := s.mysqlFiles()
		if err != nil {
			return err
		}
		common = append(common, s.tuning("--innodb-buffer-pool-size=16M", "--innodb-flush-method=nosync", "--performance-schema=OFF")...)
		s.args = slices.Concat(common, []string{"--bind-address=" + loopback, "--port=" + ports[0], "--socket=socket", "--mysqlx=OFF"}, s.tuning("--sync-binlog=0"))
		_, err = s.run(s.program, append(common, "--initialize-insecure", setup)...)
		return err
	},
}

// MariaDB has the same database and login as [MySQL].
var MariaDB = &Product{
	name: "MariaDB", program: "mariadbd", elsewhere: "/usr/sbin/mariadbd", install: "mariadb-server-core", stop: syscall.SIGKILL,
	ready: MySQL.ready,
	configure: func(s *Server, ports []string) error {
		if err := s.requireVersion(10, 5, "--version"); err != nil {
			return err
		}
		common, setup, err := s.mysqlFiles()
		if err != nil {
			return err
		}
		s.args = slices.Concat(common, []string{"--bind-address=" + loopback, "--port=" + ports[0], "--socket=socket", setup})
		_, err = s.run("mariadb-install-db", append(common, "--skip-test-db", "--skip-name-resolve")...)
		return err
	},
}

// mysqlFiles returns the arguments that select the server's files, and the one that creates its
// login and database.
func (s *Server) mysqlFiles() (args []string, setup string, err error) {
	args = []string{"--no-defaults", "--datadir=" + filepath.Join(s.dir, "data")}
	if os.Geteuid() == 0 {
		args = append(args, "--user=root")
	}
	file := filepath.Join(s.dir, "setup.sql")
	statements := "ALTER USER root@localhost IDENTIFIED BY '" + MySQLPassword + "';\nCREATE DATABASE IF NOT EXISTS test;\n"
	return args, "--init-file=" + file, os.WriteFile(file, []byte(statements), 0o600)
}

// MySQLPassword keeps other local users out.
var MySQLPassword = rand.Text()

// Consul is a single server that keeps its state across a restart.
var Consul = &Product{
	name: "Consul", program: "consul", install: "consul", stop: syscall.SIGKILL,
	ready: responds("GET /v1/health/node/lockcheck HTTP/1.0\r\n\r\n", "passing"),
	configure: func(s *Server, ports []string) error {
		s.args = []string{"agent", "-server", "-bootstrap", "-node", "lockcheck", "-data-dir", "data", "-bind", loopback, "-client", loopback,
			"-http-port", ports[0], "-server-port", ports[1], "-serf-lan-port", ports[2], "-serf-wan-port", "-1", "-dns-port", "-1",
			"-hcl", "disable_update_check = true", "-hcl", `session_ttl_min = "1s"`, "-hcl", "performance { raft_multiplier = 1 }"}
		return s.requireVersion(1, 7, "version")
	},
}

func (p *Product) find() (string, error) {
	if path, err := exec.LookPath(p.program); err == nil {
		return path, nil
	}
	if path, err := exec.LookPath(p.forkProgram); err == nil {
		return path, nil
	}
	if found, _ := filepath.Glob(p.elsewhere); found != nil {
		return found[len(found)-1], nil
	}
	if p.fork != "" {
		return "", p.missing(p.program + " or " + p.forkProgram)
	}
	return "", p.missing(p.program)
}

func (p *Product) missing(file string) error {
	return fmt.Errorf("%s %w: %s was not found; install the package %s", p.name, ErrNotInstalled, file, p.install)
}

// requireVersion runs the program with args and checks the version that it prints.
func (s *Server) requireVersion(major, minor int, args ...string) error {
	output, err := s.run(s.program, args...)
	if err != nil {
		return err
	}
	match := regexp.MustCompile(`(\d+)\.(\d+)(\.\d+)?`).FindStringSubmatch(output)
	if match == nil {
		return fmt.Errorf("%s prints no version: %q", s.program, lastLine([]byte(output)))
	}
	s.Version = s.productName(output) + " " + match[0]
	gotMajor, _ := strconv.Atoi(match[1])
	gotMinor, _ := strconv.Atoi(match[2])
	if cmp.Or(gotMajor-major, gotMinor-minor) < 0 {
		return fmt.Errorf("%s is too old; %d.%d or later is needed", s.Version, major, minor)
	}
	return nil
}

// productName tells a fork from the original. A fork's package may also install it under the
// original's name, and then only its version says so.
func (s *Server) productName(version string) string {
	p := s.product
	if p.fork != "" && (filepath.Base(s.program) == p.forkProgram || strings.HasPrefix(version, p.fork)) {
		return p.fork
	}
	return p.name
}

// responds returns a probe for a request after which the server closes the connection.
func responds(request, want string) func(context.Context, string) bool {
	return func(ctx context.Context, addr string) bool {
		conn, err := new(net.Dialer).DialContext(ctx, "tcp", addr)
		if err != nil {
			return false
		}
		defer func() { _ = conn.Close() }()
		deadline, _ := ctx.Deadline()
		_ = conn.SetDeadline(deadline)
		_, _ = io.WriteString(conn, request)
		response, _ := io.ReadAll(conn)
		return strings.Contains(string(response), want)
	}
}
