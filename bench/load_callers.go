package bench

import (
	"cmp"
	"context"
	"sync"
	"time"

	"paxon/internal/wait"
)

// runCallers is run for blocking callers: each message in flight has a goroutine, which waits for its answer.
func (l *load) runCallers(ctx context.Context) error {
	var callers sync.WaitGroup
	if gathers, does := l.member.(interface{ Gate() *wait.Gate }); does { // Our driver that packs.
		l.gate = gathers.Gate()
	}
	for _, m := range l.room {
		m.finish, m.back = l.wakeCallers, make(chan error, 1)
		callers.Go(func() {
			for one := []*Message{m}; l.call(ctx, one); {
			}
		})
	}
	err := l.wait(ctx) // For stop, or for the first error.
	l.submitting.Lock()
	l.over.Store(true)
	if err == nil {
		flush(l.member)
	}
	l.submitting.Unlock()
	callers.Wait()
	l.given = l.handed.Load()
	return cmp.Or(context.Cause(ctx), l.err)
}

// call sends one message and waits for its answer. It reports whether the caller goes on.
func (l *load) call(ctx context.Context, one []*Message) bool {
	m := one[0]
	m.from = time.Since(l.begun)
	if l.source.setting.Mix.Keyed && !l.take(m) {
		return false
	}
	var err error
	switch c, calls := l.member.(Caller); {
	case m.read:
		err = l.read(ctx, m)
	case calls:
		if !l.next(m) {
			return false
		}
		err = c.Call(ctx, m.Payload)
	default:
		if !l.submitAlone(one) {
			return false
		}
		select {
		case err = <-m.back:
			l.gate.Awake()
		case <-ctx.Done():
			return false
		}
	}
	l.done(one, err)
	return err == nil
}

// submitAlone submits a message while no other caller does, unless the load is over.
func (l *load) submitAlone(one []*Message) bool {
	l.submitting.Lock()
	defer l.submitting.Unlock()
	if !l.next(one[0]) {
		return false
	}
	l.member.Submit(one)
	return true
}

// take makes a message the next one of a Mix, unless the load is over.
func (l *load) take(m *Message) bool {
	if l.over.Load() {
		return false
	}
	l.taking.Lock()
	defer l.taking.Unlock()
	l.fill(m, m.from)
	l.handed.Add(1)
	return true
}

// next gives a message the next number, unless the load is over.
// One of a Mix has its number already, and must be sent.
func (l *load) next(m *Message) bool {
	if l.source.setting.Mix.Keyed {
		return true
	}
	if l.over.Load() {
		return false
	}
	writeNumber(m.Payload, l.source.number, l.handed.Add(1)-1)
	return true
}

func (l *load) wakeCallers(messages []*Message, err error) {
	l.gate.Answered(len(messages))
	for _, m := range messages {
		m.back <- err
	}
}
