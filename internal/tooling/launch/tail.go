package launch

import (
	"io"
	"strings"
	"sync"
	"sync/atomic"
)

// TailBytes is the length of the end of its output that the error of a process shows.
const TailBytes = 2000

// keptBytes is the length of the end that Kept returns.
const keptBytes = 8 << 10

// Tail keeps the end of the output of a process in memory. On a full disk, a file misses the reason why the
// process ended. The methods are safe for concurrent use.
type Tail struct {
	File io.Writer // Gets all output, unless it is nil.

	mu      sync.Mutex
	end     []byte
	written atomic.Int64
}

// Write never fails: the end of p is kept although the file may not take it.
func (t *Tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.end = append(t.end, p[max(0, len(p)-keptBytes):]...)
	t.end = t.end[max(0, len(t.end)-keptBytes):]
	t.written.Add(int64(len(p)))
	if t.File != nil {
		_, _ = t.File.Write(p) // The end has the reason.
	}
	return len(p), nil
}

// Written is how many bytes the output has had.
func (t *Tail) Written() int64 { return t.written.Load() }

// Kept is a longer end than String.
func (t *Tail) Kept() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return string(t.end)
}

// String is the end of the output.
func (t *Tail) String() string {
	end := t.Kept()
	return strings.TrimSpace(end[max(0, len(end)-TailBytes):])
}
