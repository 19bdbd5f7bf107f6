package budget

import (
	"context"
	"slices"
	"sync"
	"time"
)

// Budget is a number of bytes for payloads. A payload takes its share step by step, as its bytes arrive.
//
// Half-arrived payloads cannot block each other for ever. A payload gets a step only if all that it may
// still need is free. So the payload that got the last step can arrive whole, and its share then lets the
// one before it arrive. This is the banker's algorithm for one resource.
//
// A payload without a share does not overtake one that waits, so short payloads do not starve a long one.
type Budget struct {
	// Lag is the lag at which a holder is closed while a share waits. New sets it to MemoryLag.
	Lag time.Duration

	mu      sync.Mutex
	free    int
	waiting []*step // In the order of their calls.
	// newest gives the newest step the first turn. It holds from a Forfeit to the next Release.
	newest   bool
	holders  map[*Pace]int // How many shares of each client hold bytes.
	missed   int           // The most that a Borrow has not got, until so much is free.
	pressing bool          // A call of press will come.
}

// New returns a budget of so many bytes.
func New(bytes int) *Budget {
	return &Budget{Lag: MemoryLag, free: bytes, holders: map[*Pace]int{}}
}

// Free returns how many bytes no share holds.
func (b *Budget) Free() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.free
}

// Stalled reports whether the last share that has ended was forfeited.
func (b *Budget) Stalled() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.newest
}

// Share returns an empty share, which can grow to at most so many bytes. With 0 it gets any step that is
// free. Such shares can block each other, so their waits need a deadline.
func (b *Budget) Share(most int) Share { return Share{budget: b, most: most} }

// Share is the part of a budget that one payload holds. It belongs to one goroutine.
type Share struct {
	// Proven says that its sender has completed a payload before. After a Forfeit such shares come first.
	Proven bool
	// Pace is that of its client. With nil no client is closed.
	Pace *Pace

	budget *Budget
	most   int // The most that it will hold, which is at most the whole budget.
	held   int
}

// step is a share's request for more bytes.
type step struct {
	share   *Share
	bytes   int
	granted chan struct{}
}

// Grow makes the share hold so many bytes in all. It returns false if ctx ends while it waits for them.
func (s *Share) Grow(ctx context.Context, to int) bool {
	b, next := s.budget, &step{s, to - s.held, make(chan struct{})}
	b.mu.Lock()
	b.waiting = append(b.waiting, next)
	if b.grant(); len(b.waiting) > 0 && !b.pressing {
		b.pressing = true
		go b.press(nil)
	}
	b.mu.Unlock()
	select {
	case <-next.granted:
		return true
	case <-ctx.Done():
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.Index(b.waiting, next)
	if i < 0 {
		return true
	}
	b.waiting = slices.Delete(b.waiting, i, i+1)
	b.grant()
	return false
}

// TryGrow is Grow without a wait.
func (s *Share) TryGrow(to int) bool {
	if to <= s.held {
		return true
	}
	b := s.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	if max(s.most, to)-s.held > b.free || s.held == 0 && len(b.waiting) > 0 {
		return false
	}
	s.hold(to)
	return true
}

// Borrow is TryGrow for memory that only adds speed. After a failure, holders are closed at SpareLag until
// that memory is free.
func (s *Share) Borrow(to int) bool {
	if s.TryGrow(to) {
		return true
	}
	b := s.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.missed = max(b.missed, to); !b.pressing {
		b.pressing = true
		go b.press(nil)
	}
	return false
}

// Release returns all that the share holds.
func (s *Share) Release() { s.release(false) }

// Forfeit is Release for a payload whose sender has stalled. The bytes go to the steps that came last. Those
// that have waited longer may have stalled too, and each would keep a live sender waiting again.
func (s *Share) Forfeit() { s.release(true) }

func (s *Share) release(stalled bool) {
	if s.held == 0 {
		return
	}
	b := s.budget
	b.mu.Lock()
	defer b.mu.Unlock()
	s.hold(0)
	b.newest = stalled
	b.grant()
}

// grant ends the wait of each step that is safe. The caller holds the lock.
func (b *Budget) grant() {
	behind := false
	if b.newest {
		slices.Reverse(b.waiting)
		defer func() { slices.Reverse(b.waiting) }()
		behind = b.grantTo(true, behind)
	}
	b.grantTo(false, behind)
}

// grantTo is grant in the order of waiting. Behind says that an earlier step still waits.
func (b *Budget) grantTo(onlyProven, behind bool) bool {
	b.waiting = slices.DeleteFunc(b.waiting, func(next *step) bool {
		s := next.share
		if onlyProven && !s.Proven {
			return false
		}
		if max(s.most-s.held, next.bytes) > b.free || behind && s.held == 0 {
			behind = true
			return false
		}
		s.hold(s.held + next.bytes)
		close(next.granted)
		return true
	})
	return behind
}
