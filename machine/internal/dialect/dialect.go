// Package dialect tells StructImage and MapImage which format they may write.
//
// A cluster writes format 1 until all its replicas can read format 2. The two functions copy a state before
// they see a writer, and a program may put a buffer between them and the replica's writer. So they learn the
// format from the goroutine on which the replica has called the machine. This package goes with the writer of
// format 1.
package dialect

import (
	"bytes"
	"runtime"
	"sync"
	"sync/atomic"
)

// Call is one use of a machine's Snapshot and its Image, of its Digest, or of its Restore.
type Call struct {
	Typed bool // Format 2 may be written.

	// The helpers set these.
	Used      atomic.Bool // One of them has run.
	UsedTyped atomic.Bool // It has written or read format 2.
	Buffered  atomic.Bool // It has written format 2 to a writer that is no hash.
}

//nolint:gochecknoglobals // The helpers have no receiver.
var (
	calls    sync.Map     // By their goroutines.
	running  atomic.Int64 // How many there are.
	replicas atomic.Int64 // How many are open.
)

// Run makes the call the current one of this goroutine, while a function runs. Nil changes nothing.
func (c *Call) Run(run func() error) error {
	if c == nil {
		return run()
	}
	id := goroutine()
	running.Add(1)
	defer running.Add(-1)
	if outer, nested := calls.Swap(id, c); nested {
		defer calls.Store(id, outer)
	} else {
		defer calls.Delete(id)
	}
	return run()
}

// Current returns the call of this goroutine. Without one, format 2 is only written if no replica is open:
// the bytes may be a result of Apply, or the work of a goroutine that Snapshot waits for.
func Current() *Call {
	if running.Load() > 0 {
		found, _ := calls.Load(goroutine())
		if c, is := found.(*Call); is {
			return c
		}
	}
	return &Call{Typed: replicas.Load() == 0}
}

// OpenReplica counts a replica as open, until the result is called.
func OpenReplica() (closed func()) {
	replicas.Add(1)
	return sync.OnceFunc(func() { replicas.Add(-1) })
}

// goroutine returns the beginning of a stack trace, such as "goroutine 18".
func goroutine() string {
	var trace [40]byte
	n := runtime.Stack(trace[:], false)
	const word = len("goroutine ")
	return string(trace[:word+bytes.IndexByte(trace[word:n], ' ')])
}
