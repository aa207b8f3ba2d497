package redisgate

import (
	"bufio"
	"bytes"
	"slices"
	"strings"

	"github.com/alicebob/miniredis/v2/proto"
	"github.com/alicebob/miniredis/v2/server"
)

// miniredis has DELEX, but not the other commands that compare a value: SET with IFEQ or IFNE, and
// Valkey's DELIFEQ. This file reads the value, and then lets miniredis run a command that it knows.

// intercept records each command of a client or a script, and reports whether it has handled it.
func (s *Server) intercept(peer *server.Peer, command string, args ...string) bool {
	if s.emulating {
		return false
	}
	s.ran = append(s.ran, command)
	i := conditionIndex(command, args)
	if i >= 0 {
		s.setIf(peer, args, i)
	}
	return i >= 0
}

// conditionIndex returns the position of IFEQ or IFNE among the arguments of a SET, or -1.
func conditionIndex(command string, args []string) int {
	for i := 2; command == "SET" && i < len(args); i++ {
		if isOneOf(args[i], "IFEQ", "IFNE") {
			return i
		}
	}
	return -1
}

func isOneOf(word string, options ...string) bool {
	return slices.Contains(options, strings.ToUpper(word))
}

// setIf runs a SET whose condition is at args[i]. It replaces that with NX or XX, whichever has
// the same outcome, so that miniredis still checks and applies the other options.
func (s *Server) setIf(peer *server.Peer, args []string, i int) {
	others := slices.Concat(args[2:i], args[min(i+2, len(args)):])
	conflicts := slices.ContainsFunc(others, func(word string) bool { return isOneOf(word, "NX", "XX", "IFEQ", "IFNE") })
	if i+1 == len(args) || conflicts {
		peer.WriteError("ERR syntax error")
		return
	}
	value, exists, ok := s.get(peer, args[0])
	if !ok {
		return
	}
	equal := exists && value == args[i+1]
	sets := equal == isOneOf(args[i], "IFEQ")
	condition := "NX"
	if sets == exists {
		condition = "XX"
	}
	s.emulate(peer, slices.Concat([]string{"SET", args[0], args[1], condition}, others)...)
}

func (s *Server) deleteIfEqual(peer *server.Peer, _ string, args []string) {
	if len(args) != 2 {
		peer.WriteError("ERR wrong number of arguments for 'delifeq' command")
		return
	}
	if _, _, ok := s.get(peer, args[0]); ok {
		s.emulate(peer, "DELEX", args[0], "IFEQ", args[1])
	}
}

// get reads a key in the peer's database. Unless ok, it has sent the peer an error.
func (s *Server) get(peer *server.Peer, key string) (value string, exists, ok bool) {
	var output bytes.Buffer
	reader := server.NewPeer(bufio.NewWriterSize(&output, 256))
	reader.Ctx = peer.Ctx
	s.emulate(reader, "GET", key)
	reader.Flush()

	raw := output.String()
	if strings.HasPrefix(raw, "-") {
		peer.WriteRaw(raw)
		return "", false, false
	}
	if raw == proto.Nil {
		return "", false, true
	}
	_, value, _ = strings.Cut(strings.TrimSuffix(raw, "\r\n"), "\r\n")
	return value, true, true
}

// emulate runs a command that traces do not show.
func (s *Server) emulate(peer *server.Peer, args ...string) {
	s.emulating = true
	s.redis.Server().Dispatch(peer, args)
	s.emulating = false
}

// deferred wraps those commands in a script, for a transaction. They must read the value when
// EXEC runs them, and not when they are queued.
func deferred(args []string) []string {
	if args[0] != "DELIFEQ" && conditionIndex(args[0], args[1:]) < 0 {
		return args
	}
	return append([]string{"EVAL", "return redis.pcall(unpack(ARGV))", "0"}, args...)
}
