package redisgate

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"slices"
	"strconv"
	"strings"

	"github.com/alicebob/miniredis/v2/proto"
	"github.com/alicebob/miniredis/v2/server"

	"lockcheck/checker/locksim"
)

const maxPipeline = 64 // commands that a client can send before it reads

var (
	// ungated commands do not touch data, so faults on them would add nothing.
	ungated     = strings.Fields("AUTH CLIENT COMMAND DISCARD HELLO MULTI SCRIPT SELECT")
	unsupported = strings.Fields("BLMOVE BLMPOP BLPOP BRPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN PSUBSCRIBE SSUBSCRIBE SUBSCRIBE XREAD XREADGROUP")
)

// session is the server's side of a connection.
type session struct {
	*Server
	client   *locksim.Client
	deadline readDeadline
	peer     *server.Peer
	output   bytes.Buffer
	queued   []string // labels since MULTI
}

// serve runs commands in order. As on TCP, what was sent is still executed after
// the client has hung up. A lost message breaks the connection.
func (s *session) serve(conn net.Conn) {
	commands := make(chan []string, maxPipeline)
	go readCommands(conn, commands)
	for args := range commands {
		r, err := s.handle(args)
		if err != nil {
			break
		}
		_, _ = io.WriteString(conn, r.raw)
	}
	_ = conn.Close()
	for range commands {
	}
}

func readCommands(conn net.Conn, commands chan<- []string) {
	defer close(commands)
	for r := bufio.NewReaderSize(conn, 512); ; {
		n, ok := readLength(r, "*")
		if !ok || n == 0 {
			return
		}
		args := make([]string, n)
		for i := range args {
			if n, ok = readLength(r, "$"); !ok {
				return
			}
			arg := make([]byte, n+len("\r\n"))
			if _, err := io.ReadFull(r, arg); err != nil {
				return
			}
			args[i] = string(arg[:n])
		}
		args[0] = strings.ToUpper(args[0])
		commands <- args
	}
}

// readLength reads a RESP header. Package proto would allocate 4 KB per argument.
func readLength(r *bufio.Reader, prefix string) (int, bool) {
	line, readErr := r.ReadString('\n')
	digits, ok := strings.CutPrefix(strings.TrimSpace(line), prefix)
	n, err := strconv.ParseUint(digits, 10, 24)
	return int(n), ok && readErr == nil && err == nil
}

func (s *session) handle(args []string) (reply, error) {
	command, label := args[0], s.label(args)
	switch {
	case slices.Contains(unsupported, command):
		// Inside Call, a panic makes the check incomplete.
		return locksim.Call(context.Background(), s.client, s.node, label, func() (reply, error) {
			panic("redisgate does not support " + command)
		})
	case command == "EXEC", command == "DISCARD":
		label, s.queued = strings.Join(append(s.queued, command), "; "), nil
	case command == "MULTI", s.queued != nil:
		s.queued = append(s.queued, label)
		return s.execute(deferred(args)), nil
	case command == "EVALSHA" && len(args) > 1:
		// The client follows a cache miss with EVAL, which is gated.
		if s.execute([]string{"SCRIPT", "EXISTS", args[1]}).raw == proto.Array(proto.Int(0)) {
			return reply{raw: proto.Error("NOSCRIPT No matching script. Please use EVAL.")}, nil
		}
	}
	if slices.Contains(ungated, command) {
		return s.execute(args), nil
	}
	return locksim.Call(&s.deadline, s.client, s.node, label, func() (reply, error) {
		r := s.execute(args)
		r.text = s.describe(r.raw)
		return r, nil
	})
}

func (s *session) execute(args []string) reply {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.output.Reset()
	s.ran = s.ran[:0]
	s.redis.Server().Dispatch(s.peer, args)
	s.peer.Flush()
	r := reply{raw: s.output.String(), script: strings.Join(s.ran[1:], ", ")}
	if args[0] == "SELECT" && r.raw == proto.Inline("OK") {
		s.db, _ = strconv.Atoi(args[1])
	}
	return r
}
