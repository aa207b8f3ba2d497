package wire

import (
	"bytes"
	"crypto/sha1"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"
)

// Scripts remembers the Lua scripts that any client has sent, because later clients send
// only their hashes. It is safe for concurrent use.
type Scripts struct{ byHash sync.Map }

// redis decodes RESP2 and RESP3.
type redis struct {
	scripts     *Scripts
	pending     queue
	transaction []*Message // since MULTI
	subscribed  bool
}

// respValue is a string or an aggregate.
type respValue struct {
	kind  byte
	text  []byte
	items []respValue
}

func (v respValue) String() string {
	if v.items == nil {
		return value(v.text)
	}
	var items []string
	for _, item := range v.items {
		items = append(items, item.String())
	}
	return list(items)
}

// parseRESP returns the first value of data and its size, or 0 if it is incomplete.
func parseRESP(data []byte, depth int) (v respValue, size int, err error) {
	line, _, complete := bytes.Cut(data, []byte("\r\n"))
	if !complete {
		return v, 0, nil
	}
	if len(line) == 0 || depth > 16 {
		return v, 0, errMalformed
	}
	v.kind, size = line[0], len(line)+2
	if strings.IndexByte("+-:,#(", v.kind) >= 0 {
		v.text = line[1:]
		return v, size, nil
	}
	n, err := strconv.Atoi(string(line[1:]))
	switch {
	case v.kind == '_' || n == -1:
		v.text = []byte("nil")
	case err != nil || n < 0 || n > maxFrame:
		return v, 0, errMalformed
	case strings.IndexByte("$!=", v.kind) >= 0:
		if len(data) < size+n+2 {
			return v, 0, nil
		}
		v.text, size = data[size:size+n], size+n+2
	case strings.IndexByte("*%~>", v.kind) >= 0:
		if v.kind == '%' {
			n *= 2
		}
		v.items = []respValue{}
		for range n {
			item, itemSize, err := parseRESP(data[size:], depth+1)
			if itemSize == 0 {
				return v, 0, err
			}
			v.items, size = append(v.items, item), size+itemSize
		}
	default:
		return v, 0, errMalformed
	}
	return v, size, nil
}

func (r *redis) next(fromClient bool, data []byte) (int, *Message, error) {
	v, size, err := parseRESP(data, 0)
	switch {
	case size == 0:
		return 0, nil, err
	case !fromClient:
		return size, r.response(v), nil
	case len(v.items) == 0:
		return 0, nil, errMalformed
	}
	args := make([]string, len(v.items))
	for i, item := range v.items {
		args[i] = item.String()
	}
	args[0] = strings.ToUpper(args[0])
	m := r.request(args)
	// A transaction is one request, whose response is that of EXEC.
	if args[0] == "MULTI" || r.transaction != nil {
		r.transaction, m = append(r.transaction, m), nil
		if args[0] == "EXEC" || args[0] == "DISCARD" {
			r.transaction, m = nil, join(r.transaction)
		}
	}
	return size, r.pending.push(m), nil
}

// controlCommands are the subcommands of CLIENT that concern other connections.
var controlCommands = []string{"KILL", "LIST", "PAUSE", "UNBLOCK", "UNPAUSE"}

func (r *redis) request(args []string) *Message {
	m := &Message{Text: strings.Join(args, " "), Keys: redisKeys(args[0], args[1:]), TTL: redisTTL(args)}
	script := func(reference, source string) {
		m.Scripts = []Script{{Lua, reference, source}}
		r.scripts.byHash.Store(fmt.Sprintf("%x", sha1.Sum([]byte(source))), source)
	}
	switch name := strings.TrimSuffix(args[0], "_RO"); {
	case name == "PING":
		m.Kind = Ping
	case name == "AUTH" || name == "HELLO": // without the password
		m.Text, m.Kind = name, Setup
	case name == "CLIENT" && len(args) > 1 && slices.Contains(controlCommands, strings.ToUpper(args[1])):
		m.Kind = Control
	case slices.Contains([]string{"CLIENT", "CLUSTER", "COMMAND", "INFO", "QUIT", "READONLY", "ROLE", "SELECT", "SENTINEL"}, name):
		m.Kind = Setup
	case strings.HasSuffix(name, "SUBSCRIBE"):
		r.subscribed = true
	case name == "SCRIPT" && len(args) == 3 && strings.EqualFold(args[1], "LOAD"):
		script(args[2], args[2])
	case name == "EVAL" && len(args) > 2:
		script(args[1], args[1])
		m.TTL = scriptTTL(args[1], args[3:])
	case name == "EVALSHA" && len(args) > 2:
		if source, known := r.scripts.byHash.Load(strings.ToLower(args[1])); known {
			m.Scripts = []Script{{Lua, args[1], source.(string)}}
			m.TTL = scriptTTL(source.(string), args[3:])
		}
	}
	return m
}

func (r *redis) response(v respValue) *Message {
	if len(v.items) > 0 && (r.subscribed || v.kind == '>') {
		switch word := strings.ToUpper(v.items[0].String()); {
		case strings.HasSuffix(word, "SUBSCRIBE"): // there is one for each channel
			if len(r.pending) == 0 || r.pending[0] == nil || !strings.HasPrefix(r.pending[0].Text, word) {
				return nil
			}
		case strings.HasSuffix(word, "MESSAGE") || v.kind == '>':
			return &Message{Text: v.String()}
		}
	}
	return r.pending.answer(v.String())
}

// redisTTL returns the expiry that a command sets, or 0.
func redisTTL(args []string) time.Duration {
	units := map[string]time.Duration{"SETEX": time.Second, "EXPIRE": time.Second, "PSETEX": time.Millisecond, "PEXPIRE": time.Millisecond}
	if unit := units[args[0]]; unit != 0 && len(args) > 2 {
		return duration(args[2], unit)
	}
	for i := 3; args[0] == "SET" && i+1 < len(args); i++ {
		if unit := map[string]time.Duration{"EX": time.Second, "PX": time.Millisecond}[strings.ToUpper(args[i])]; unit != 0 {
			return duration(args[i+1], unit)
		}
	}
	return 0
}

var setsMilliseconds = regexp.MustCompile(`(?i)["'](pexpire|px|psetex)["']`)

// scriptTTL guesses the expiry that a script sets: its largest argument that is no timestamp.
func scriptTTL(source string, args []string) (ttl time.Duration) {
	if setsMilliseconds.MatchString(source) {
		for _, arg := range args {
			ttl = max(ttl, duration(arg, time.Millisecond))
		}
	}
	return ttl
}

// duration returns 0 unless number is a plausible TTL.
func duration(number string, unit time.Duration) time.Duration {
	n, err := strconv.ParseUint(number, 10, 30)
	if err != nil {
		return 0
	}
	return time.Duration(n) * unit
}
