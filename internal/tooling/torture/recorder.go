package torture

import (
	"bytes"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"strings"
	"sync"
	"time"

	"paxon/history"
)

// recorder collects the history of a round.
type recorder struct {
	begun time.Time

	mu      sync.Mutex
	history []history.Operation
	log     []history.Entry // What the reads have seen, as far as they agree.
	lanes   int
}

// now is the time on the clock of the history.
func (r *recorder) now() int64 { return int64(time.Since(r.begun)) }

// lane adds a client to the history.
func (r *recorder) lane() int {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.lanes++
	return r.lanes - 1
}

func (r *recorder) add(o history.Operation) {
	r.mu.Lock()
	defer r.mu.Unlock()
	o.Entries = r.share(o.Entries)
	r.history = append(r.history, o)
}

// share returns equal entries, which are a part of the log if they agree with it. Each start of a process is
// read from the beginning, so copies would grow with the square of the duration.
func (r *recorder) share(entries []history.Entry) []history.Entry {
	if len(entries) == 0 {
		return entries
	}
	begin := sort.Search(len(r.log), func(i int) bool { return !r.log[i].At.Less(entries[0].At) })
	end := begin + len(entries)
	known := r.log[begin:min(end, len(r.log))]
	if !slices.Equal(known, entries[:len(known)]) {
		return entries
	}
	r.log = append(r.log, entries[len(known):]...)
	return r.log[begin:end:end]
}

// all is the history so far.
func (r *recorder) all() []history.Operation {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.history // Later calls of add change none of these operations.
}

// A value stands for a message in the history. It has the size of the payload, so that the history stays
// small.

// newValue is the value of message n of a caller, whose payload has the given size, or that of the value if
// it is longer.
func newValue(caller, n, size int) string { return fmt.Sprintf("%d.%d/%d", caller, n, size) }

// payloadOf is the payload of a value, filled up with spaces.
func payloadOf(value string) []byte {
	_, size, _ := strings.Cut(value, "/")
	n, _ := strconv.Atoi(size) // A value that newValue has not made has no message.
	return append([]byte(value), bytes.Repeat([]byte(" "), max(n-len(value), 0))...)
}

// valueOf is the value of a payload. For a payload without a value it is a quotation.
func valueOf(payload []byte) string {
	const most = 200
	value, _, _ := strings.Cut(string(payload[:min(most, len(payload))]), " ")
	_, size, _ := strings.Cut(value, "/")
	n, err := strconv.Atoi(size)
	if err != nil || len(payload) != max(n, len(value)) || !bytes.Equal(payloadOf(value), payload) {
		return fmt.Sprintf("not a message: %.*q of %d bytes", most, payload, len(payload))
	}
	return value
}
