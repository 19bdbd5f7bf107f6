package bench

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"

	"paxon/internal/wait"
)

// The phases of a load.
type phase int

const (
	warming phase = iota
	measuring
	measured
)

// load puts messages on one member (B1). One goroutine submits them in run. A message that is finished is
// used again for the next one. All times are since begun.
type load struct {
	member Member
	source *source
	pace   *pace // That of source.
	begun  time.Time
	over   atomic.Bool   // Enough was submitted.
	handed atomic.Uint64 // given, for other goroutines. It grows before the member gets the messages.
	wake   chan struct{} // Has a token if run may go on.

	// aligned makes the measured time begin and end at an answer. See cluster.aligned.
	aligned bool

	gate       *wait.Gate // That of a member which gathers callers, or nil.
	callers    bool       // See Setting.
	taking     sync.Mutex // Lets one caller at a time use the source.
	submitting sync.Mutex // Lets one caller at a time use a Member that is no Caller.

	// The following are run's.
	given uint64     // Messages submitted.
	made  []*Message // All that there are.
	room  []*Message // Those that can be submitted.
	batch []*Message // Those that due has taken.
	// unmade is how many more messages of a size an open loop may make. It makes only those that it needs,
	// because they count as the memory of the process.
	unmade, size int

	mu       sync.Mutex // Guards everything below.
	free     []*Message // Those that have come back since run looked.
	waiting  bool       // run needs a token.
	answered uint64
	latest   time.Duration // When the last answer came.
	err      error
	phase    phase
	from, to time.Duration           // When the measurement began and ended.
	earlier  uint64                  // Messages submitted before it began.
	lateness *hdrhistogram.Histogram // Of an open loop: how long after it was due a message was sent.
	// unstable has when each write was due that is not stable yet, by its number. It is nil unless the member
	// tells of stable messages.
	unstable map[uint64]time.Duration
	tally
}

// openBytes bounds the payloads that an open loop has in flight at each broadcaster, in bytes.
const openBytes = 256 << 20

// openRoom is how many messages of a size that is.
func openRoom(size int) int { return min(MaxOutstanding, max(1, openBytes/size)) }

// newLoad makes a load of the messages of a source.
func newLoad(member Member, from *source) *load {
	s := from.setting
	l := &load{member: member, source: from, pace: from.pace, wake: make(chan struct{}, 1)}
	l.latency = NewHistogram()
	l.timeline.plain, l.callers = s.Fault != "", s.Callers
	if l.size = s.Size; s.Rate > 0 {
		l.unmade = openRoom(s.Size)
		l.lateness = NewHistogram()
	}
	l.room = make([]*Message, s.Outstanding)
	for i := range l.room {
		l.room[i] = l.newMessage()
	}
	l.begun = time.Now()
	return l
}

func (l *load) newMessage() *Message {
	m := NewMessage(newPayload(l.size), l.done)
	l.made = append(l.made, m)
	return m
}

// run submits until over, and then waits until everything is answered.
func (l *load) run(ctx context.Context) error {
	if l.callers {
		return l.runCallers(ctx)
	}
	for {
		if err := l.refill(ctx); err != nil {
			return err
		}
		if l.pace != nil && ctx.Err() != nil { // An open loop with room never waits.
			return context.Cause(ctx)
		}
		if l.over.Load() {
			break
		}
		switch now := time.Since(l.begun); {
		case l.pace == nil:
			l.submit(ctx, l.room, now)
			l.room = l.room[:0]
		case now < l.pace.next:
			Pause(min(l.pace.next-now, maxPause))
		default:
			l.submit(ctx, l.due(now), now)
		}
	}
	flush(l.member)
	for {
		l.mu.Lock()
		answered, err := l.answered, l.err
		l.waiting = answered != l.given
		l.mu.Unlock()
		if err != nil || answered == l.given {
			return err
		}
		if err := l.wait(ctx); err != nil {
			return err
		}
	}
}

// refill returns when there is room for a message, or the load is over.
func (l *load) refill(ctx context.Context) error {
	for {
		l.mu.Lock()
		if len(l.room) == 0 {
			l.room, l.free = l.free, l.room
		} else {
			l.room, l.free = append(l.room, l.free...), l.free[:0]
		}
		l.waiting = len(l.room)+l.unmade == 0
		err := l.err
		l.mu.Unlock()
		if err != nil || len(l.room)+l.unmade > 0 || l.over.Load() {
			return err
		}
		if err := l.wait(ctx); err != nil {
			return err
		}
	}
}

// due takes messages for all that are due, as far as there is room.
func (l *load) due(now time.Duration) []*Message {
	l.batch = l.batch[:0]
	for len(l.room)+l.unmade > 0 && l.pace.next <= now {
		if l.source.next.Skip {
			l.source.advance()
			continue
		}
		if len(l.room) == 0 {
			l.room = append(l.room, l.newMessage())
			l.unmade--
		}
		m := l.room[len(l.room)-1]
		l.room, l.batch = l.room[:len(l.room)-1], append(l.batch, m)
		l.fill(m, l.pace.next)
	}
	return l.batch
}

// fill makes a message the next one of the source. Its latency counts from a time.
func (l *load) fill(m *Message, from time.Duration) {
	taken, err := l.source.take(m.Payload)
	m.from, m.read, m.key = from, taken.Read, taken.Key
	if err == nil && (l.unstable == nil || m.read) {
		return
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	l.err = cmp.Or(l.err, err)
	if err == nil {
		l.unstable[numberIn(m.Payload[l.source.setting.numberAt():])] = from
	}
}

// submit submits messages. Those of a closed loop all count as sent when the first one is, which is before
// they are, never after.
func (l *load) submit(ctx context.Context, batch []*Message, now time.Duration) {
	if len(batch) == 0 {
		return
	}
	if l.pace != nil {
		l.noteLateness(batch, now)
	} else {
		for _, m := range batch {
			l.fill(m, now)
		}
	}
	l.given += uint64(len(batch))
	l.handed.Store(l.given)
	if l.source.reads > 0 {
		batch = slices.DeleteFunc(batch, func(m *Message) bool { return l.beginRead(ctx, m) })
	}
	if len(batch) > 0 {
		l.member.Submit(batch)
	}
}

// beginRead reports whether a message is a read, and then begins it.
func (l *load) beginRead(ctx context.Context, m *Message) bool {
	if m.read {
		go func() { m.Finish(l.read(ctx, m)) }()
	}
	return m.read
}

// read carries out a read.
func (l *load) read(ctx context.Context, m *Message) error {
	reader, reads := l.member.(Reader)
	if !reads {
		return errors.New("that it is no bench.Reader")
	}
	return reader.Read(ctx, m.key)
}

// noteLateness records how late messages of an open loop are sent.
func (l *load) noteLateness(batch []*Message, now time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.phase != measuring {
		return
	}
	for _, m := range batch {
		l.note(Record(l.lateness, now-m.from))
	}
}

// wait waits for a token. The error is the cause of ctx.
func (l *load) wait(ctx context.Context) error {
	select {
	case <-l.wake:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// stop has run come to its end.
func (l *load) stop() {
	l.over.Store(true)
	wait.Wake(l.wake)
}

// note keeps the first error. It is called with the lock held.
func (l *load) note(err error) {
	if err != nil && l.err == nil {
		l.err = &AnswerError{l.source.self, err.Error(), "that it delivers all messages"}
	}
}
