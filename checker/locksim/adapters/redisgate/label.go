package redisgate

import (
	"cmp"
	"crypto/sha1"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

const randomLength = 16 // a value this long is taken to be random

// label formats a command for traces. A script appears as EVAL with the start of
// its SHA-1, and a random value as "<A>", after the client that first sent it.
func (s *session) label(args []string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	words, firstValue := slices.Clone(args), 2
	if strings.HasPrefix(args[0], "EVAL") && len(args) > 2 {
		if !strings.HasPrefix(args[0], "EVALSHA") {
			words[1] = fmt.Sprintf("%x", sha1.Sum([]byte(args[1])))
		}
		keys, _ := strconv.ParseUint(args[2], 10, 16)
		words[0] = "EVAL"
		words[1] = fmt.Sprintf("%.6s", words[1])
		firstValue = 3 + int(keys)
	}
	for i, word := range words {
		if i >= firstValue && len(word) >= randomLength && word != s.key {
			s.aliases[word] = cmp.Or(s.aliases[word], "<"+s.client.Name+">")
			words[i] = s.aliases[word]
		}
	}
	return strings.Join(words, " ")
}

// describe formats a RESP reply for traces.
func (s *session) describe(raw string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var words []string
	for raw != "" {
		var line string
		line, raw, _ = strings.Cut(raw, "\r\n")
		switch {
		case line == "_" || line == "$-1" || line == "*-1":
			words = append(words, "nil")
		case line == "" || line[0] == '*' || line[0] == '%':
		case line[0] == '$':
			n, _ := strconv.Atoi(line[1:])
			words, raw = append(words, cmp.Or(s.aliases[raw[:n]], raw[:n])), raw[n:]
		default:
			words = append(words, line[1:])
		}
	}
	return strings.Join(words, " ")
}

type reply struct {
	raw    string // RESP
	text   string
	script string // the commands that a script ran
}

func (r reply) String() string {
	if r.script == "" {
		return r.text
	}
	return r.text + " (ran " + r.script + ")"
}
