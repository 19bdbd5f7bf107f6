package tables

import (
	"encoding/binary"
	"sync"
)

// counters are the state that commands in total order change: the same at all processes. It is safe for
// concurrent use.
type counters struct {
	mu     sync.Mutex
	values map[uint64]uint64
}

// A command is a key, and of a write what was there and what is to be.
const commandParts = 3

// readCommand returns a command that changes nothing, and only has its place in the order. Once it is
// applied, the counters have the value that was read.
func readCommand(key uint64) []byte { return binary.AppendUvarint(nil, key) }

// setCommand returns a command that sets a counter if it still has an expected value.
func setCommand(key, was, is uint64) []byte {
	b := binary.AppendUvarint(nil, key)
	b = binary.AppendUvarint(b, was)
	return binary.AppendUvarint(b, is)
}

// Apply applies a command.
func (c *counters) Apply(command []byte) {
	var parts [commandParts]uint64
	n := 0
	for ; n < commandParts && len(command) > 0; n++ {
		v, size := binary.Uvarint(command)
		if size <= 0 {
			return // No command: there are none but those above.
		}
		parts[n], command = v, command[size:]
	}
	if n < commandParts {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.values[parts[0]] != parts[1] {
		return
	}
	if c.values == nil {
		c.values = map[uint64]uint64{}
	}
	c.values[parts[0]] = parts[2]
}

// Value returns the value of a counter, which begins at 0.
func (c *counters) Value(key uint64) uint64 {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.values[key]
}
