package lookup

import (
	"context"
	"net/http/httptrace"
	"sync"
	"time"
)

// Timer is a timer of time.AfterFunc that does not count the time of lookups. It is safe for concurrent use.
type Timer struct {
	mu      sync.Mutex
	timer   *time.Timer
	due     time.Time // When the timer fires, without the lookups that run.
	stopped bool
	lookups int       // How many run.
	paused  time.Time // Since when some run.
	name    string    // That of the last one.
}

// AfterFunc calls f after d. The lookups that use the returned context do not count.
func AfterFunc(ctx context.Context, d time.Duration, f func()) (context.Context, *Timer) {
	t := &Timer{due: time.Now().Add(d), timer: time.AfterFunc(d, f)}
	return httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{DNSStart: t.pause, DNSDone: t.resume}), t
}

// Reset starts the timer again, with the time d.
func (t *Timer) Reset(d time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := time.Now()
	t.due, t.paused, t.stopped = now.Add(d), now, false
	if t.lookups == 0 {
		t.timer.Reset(d)
	}
}

// Stop keeps the timer from firing, until Reset.
func (t *Timer) Stop() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.stopped = true
	t.timer.Stop()
}

func (t *Timer) pause(lookup httptrace.DNSStartInfo) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.name = lookup.Host
	t.lookups++
	if t.lookups > 1 {
		return
	}
	t.paused = time.Now()
	if !t.timer.Stop() {
		t.stopped = true // It has fired.
	}
}

func (t *Timer) resume(httptrace.DNSDoneInfo) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lookups--
	if t.lookups > 0 || t.stopped {
		return
	}
	t.due = t.due.Add(time.Since(t.paused))
	t.timer.Reset(time.Until(t.due))
}

// deadline returns when the timer fires, if lookups take no further time.
func (t *Timer) deadline() time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.lookups > 0 {
		return t.due.Add(time.Since(t.paused))
	}
	return t.due
}

// pending returns the name of a lookup that runs, or nothing.
func (t *Timer) pending() string {
	t.mu.Lock()
	defer t.mu.Unlock()
	if t.lookups == 0 {
		return ""
	}
	return t.name
}
