package commuting

import (
	"encoding/binary"

	"paxon/kv"
)

// The kinds of command. A read and a listing change nothing. They only take a place among the writes.
const (
	read   = 'r'
	list   = 'l'
	set    = 's'
	remove = 'd'
)

// command is the payload of a message. Its bytes are the kind, four numbers, the key and the value. The
// numbers are id, expected, version and the length of the key, each as eight bytes.
type command struct {
	kind     byte
	id       uint64 // Random. The sender finds its caller by it.
	expected uint64 // A write takes effect only if the key has this version.
	version  uint64 // The version after the write.
	key      string
	value    string
}

const headerBytes = 1 + 4*8

// swap is the command that makes one item of another.
func swap(key string, from, to kv.Item) command {
	switch {
	case to.Version == from.Version:
		return command{kind: read, key: key}
	case to.Exists:
		return command{
			kind: set, key: key, expected: from.Version, version: to.Version, value: string(to.Value),
		}
	}
	return command{kind: remove, key: key, expected: from.Version, version: to.Version}
}

func (c command) writes() bool { return c.kind == set || c.kind == remove }

// item is the item that a write puts.
func (c command) item() kv.Item {
	if c.kind == set {
		return kv.Item{Exists: true, Version: c.version, Value: []byte(c.value)}
	}
	return kv.Item{Version: c.version}
}

func (c command) encode() []byte {
	b := append(make([]byte, 0, headerBytes+len(c.key)+len(c.value)), c.kind)
	for _, n := range []uint64{c.id, c.expected, c.version, uint64(len(c.key))} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	return append(append(b, c.key...), c.value...)
}

// decode reads a payload. A malformed one gives the zero command, which changes nothing.
func decode(payload string) command {
	number := func(i int) uint64 { return binary.BigEndian.Uint64([]byte(payload[1+8*i:][:8])) }
	if len(payload) < headerBytes || number(3) > uint64(len(payload)-headerBytes) {
		return command{}
	}
	rest, length := payload[headerBytes:], number(3)
	return command{payload[0], number(0), number(1), number(2), rest[:length], rest[length:]}
}

// conflict is the relation: a write conflicts with all commands on its key, and with listings.
func conflict(a, b string) bool {
	c, d := decode(a), decode(b)
	return c.writes() && (d.kind == list || d.key == c.key)
}
