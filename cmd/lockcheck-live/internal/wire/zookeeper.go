package wire

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// zooKeeper decodes ZooKeeper's client protocol. The Go client does not export its records.
type zooKeeper struct {
	requested, connected bool // the first frame in each direction has no header
	pending              map[int32]zooKeeperCall
	connect              *Message
}

type zooKeeperCall struct {
	request *Message
	op      string
}

// isZooKeeper recognizes the length and the protocol version of a ConnectRequest.
func isZooKeeper(start []byte) bool {
	size := binary.BigEndian.Uint32(start)
	return 28 <= size && size <= 45 && binary.BigEndian.Uint32(start[4:]) == 0
}

// The names of the operations, as in the Java client.
var zooKeeperOps = map[int32]string{
	1: "create", 2: "delete", 3: "exists", 4: "getData", 5: "setData", 6: "getACL", 7: "setACL", 8: "getChildren", 9: "sync",
	11: "ping", 12: "getChildren", 13: "check", 14: "multi", 15: "create", 17: "checkWatches", 18: "removeWatches",
	19: "create", 21: "create", 22: "multiRead", 100: "auth", 101: "setWatches", 102: "sasl", 103: "getEphemerals",
	104: "getAllChildrenNumber", 105: "setWatches", 106: "addWatch", -11: "closeSession",
}

var zooKeeperErrors = map[int32]string{
	-4: "ConnectionLoss", -6: "Unimplemented", -8: "BadArguments", -101: "NoNode", -102: "NoAuth", -103: "BadVersion",
	-108: "NoChildrenForEphemerals", -110: "NodeExists", -111: "NotEmpty", -112: "SessionExpired", -118: "SessionMoved", -121: "NoWatcher",
}

var createModes = map[int32]string{1: " (ephemeral)", 2: " (sequential)", 3: " (ephemeral, sequential)", 4: " (container)"}

const notificationXID = -1

// jute reads ZooKeeper's serialization. Past the end of the data it reads zeros.
type jute []byte

func (j *jute) take(n int) []byte {
	n = min(max(n, 0), len(*j))
	taken := (*j)[:n]
	*j = (*j)[n:]
	return taken
}

func (j *jute) int() int32 {
	var b [4]byte
	copy(b[:], j.take(4))
	return int32(binary.BigEndian.Uint32(b[:]))
}

func (j *jute) long() int64  { return int64(j.int())<<32 | int64(uint32(j.int())) }
func (j *jute) bool() bool   { return string(j.take(1)) == "\x01" }
func (j *jute) text() string { return value(j.take(int(j.int()))) }

func (z *zooKeeper) next(fromClient bool, data []byte) (int, *Message, error) {
	if len(data) < 4 {
		return 0, nil, nil
	}
	size := 4 + int64(binary.BigEndian.Uint32(data))
	if int64(len(data)) < size {
		return 0, nil, nil
	}
	body := jute(data[4:size])
	if fromClient {
		return int(size), z.request(&body), nil
	}
	return int(size), z.response(&body), nil
}

func (z *zooKeeper) request(j *jute) *Message {
	if !z.requested {
		j.take(4 + 8) // the protocol version and the last zxid
		z.requested, z.pending = true, map[int32]zooKeeperCall{}
		z.connect = &Message{Text: "connect", Kind: Setup, TTL: time.Duration(j.int()) * time.Millisecond}
		if session := j.long(); session != 0 {
			z.connect = &Message{Text: "reconnect"}
		}
		return z.connect
	}
	xid, code := j.int(), j.int()
	op := zooKeeperOps[code]
	m := &Message{Text: zooKeeperOperation(code, j), Kind: map[string]Kind{"ping": Ping, "auth": Setup, "sasl": Setup}[op]}
	z.pending[xid] = zooKeeperCall{m, op}
	return m
}

// zooKeeperOperation reads the record of an operation.
func zooKeeperOperation(code int32, j *jute) string {
	op := zooKeeperOps[code]
	switch op {
	case "":
		return fmt.Sprint("operation ", code)
	case "ping", "auth", "sasl", "setWatches", "closeSession":
		return op
	case "multi", "multiRead":
		var ops []string
		for len(*j) > 0 {
			code := j.int()
			done := j.bool()
			j.int() // the error code
			if done || strings.HasPrefix(zooKeeperOps[code], "multi") {
				break
			}
			ops = append(ops, zooKeeperOperation(code, j))
		}
		return op + " " + list(ops)
	}
	text := op + " " + j.text()
	switch op {
	case "create":
		j.text() // the data
		for acls := j.int(); acls > 0 && len(*j) > 0; acls-- {
			j.int()  // the permissions
			j.text() // the scheme
			j.text() // the id
		}
		text += createModes[j.int()]
		if code == 21 {
			j.long() // the TTL
		}
	case "exists", "getData", "getChildren":
		if j.bool() {
			text += " (watch)"
		}
	case "setData":
		text += " " + j.text()
		fallthrough
	case "delete", "check":
		if version := j.int(); version >= 0 {
			text += fmt.Sprintf(" (version %d)", version)
		}
	}
	return text
}

func (z *zooKeeper) response(j *jute) *Message {
	if !z.connected {
		z.connected = true
		j.int() // the protocol version
		if timeout := j.int(); timeout > 0 {
			return &Message{Text: fmt.Sprintf("session of %dms", timeout), Request: z.connect}
		}
		return &Message{Text: "SessionExpired", Request: z.connect}
	}

	xid := j.int()
	j.long() // the zxid
	code := j.int()
	if xid == notificationXID {
		event := zk.EventType(j.int())
		j.int() // the session's state
		path := j.text()
		return &Message{Text: strings.TrimPrefix(event.String(), "Event") + " " + path}
	}
	call, known := z.pending[xid]
	if !known {
		return nil
	}
	delete(z.pending, xid)
	m := &Message{Text: "OK", Request: call.request}
	switch {
	case code != 0:
		m.Text = cmp.Or(zooKeeperErrors[code], fmt.Sprint("error ", code))
	case call.op == "create" || call.op == "getData":
		m.Text = j.text()
	case call.op == "getChildren":
		var children []string
		for n := j.int(); n > 0 && len(*j) > 0; n-- {
			children = append(children, j.text())
		}
		m.Text = list(children)
	case call.op == "multi" && j.int() == -1: // then every result is an error
		m.Text = "failed"
	}
	return m
}
