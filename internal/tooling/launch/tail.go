package launch

import (
	"io"
	"strings"
	"sync"
)

// TailBytes is the length of the end of its output that the error of a process shows.
const TailBytes = 2000

// Tail keeps the end of the output of a process in memory. On a full disk, a file misses the reason why the
// process ended. The methods are safe for concurrent use.
type Tail struct {
	File io.Writer // Gets all output, unless it is nil.

	mu  sync.Mutex
	end []byte
}

// Write never fails: the end of p is kept although the file may not take it.
func (t *Tail) Write(p []byte) (int, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.end = append(t.end, p[max(0, len(p)-TailBytes):]...)
	t.end = t.end[max(0, len(t.end)-TailBytes):]
	if t.File != nil {
		_, _ = t.File.Write(p) // The end has the reason.
	}
	return len(p), nil
}

// String is the end of the output.
func (t *Tail) String() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return strings.TrimSpace(string(t.end))
}
