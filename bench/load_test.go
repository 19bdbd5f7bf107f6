package bench

import (
	"context"
	"encoding/binary"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

const guard = 30 * time.Second // No test takes this long, unless something hangs.

// fakeMember keeps what is submitted until a test finishes it.
type fakeMember struct {
	given   chan *Message
	mu      sync.Mutex
	numbers []uint64 // Of what was submitted.
}

func newFakeMember() *fakeMember { return &fakeMember{given: make(chan *Message, MaxOutstanding)} }

func (f *fakeMember) Submit(messages []*Message) {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, m := range messages {
		f.numbers = append(f.numbers, binary.LittleEndian.Uint64(m.Payload))
		f.given <- m
	}
}

func (*fakeMember) Leader() (int, error)                 { return 0, nil }
func (*fakeMember) Settle(context.Context, uint64) error { return nil }
func (*fakeMember) Close() error                         { return nil }

// answer finishes so many messages.
func (f *fakeMember) answer(n int) {
	for range n {
		(<-f.given).Finish(nil)
	}
}

// loneLoad makes the only load of a cluster.
func loneLoad(member Member, id process.ID, s Setting) *load {
	return newLoad(member, newSource(s, []process.ID{id}, 0, nil, 1, nil))
}

// running runs a load, and tells how it ended.
func running(t *testing.T, l *load) chan error {
	t.Helper()
	ended := make(chan error, 1)
	ctx, cancel := context.WithTimeout(t.Context(), guard)
	t.Cleanup(cancel)
	go func() { ended <- l.run(ctx) }()
	return ended
}

// started runs a load on a member.
func started(t *testing.T, f Member, s Setting) (*load, chan error) {
	t.Helper()
	l := loneLoad(f, 2, s)
	return l, running(t, l)
}

// TestClosedLoop keeps as many in flight as it should, and no more: B1.
func TestClosedLoop(t *testing.T) {
	f := newFakeMember()
	l, ended := started(t, f, Setting{Size: 16, Outstanding: 4})
	f.answer(6)
	l.begin(0)
	f.answer(10)
	require.Eventually(t, func() bool { return len(f.given) == 4 }, guard, time.Millisecond)
	require.NoError(t, l.end(t.Context()))
	l.stop()
	f.answer(4)
	require.NoError(t, <-ended)
	r, err := l.result()
	require.NoError(t, err)
	require.EqualValues(t, 2, r.At)
	require.EqualValues(t, 20, r.Given, "16 were answered when it ended, and 4 in flight")
	require.EqualValues(t, 10, r.Counted)
	require.EqualValues(t, 14, l.latency.TotalCount(), "with the 4 in flight at the end")
	require.Zero(t, r.Late)
	require.Empty(t, r.Lateness)
	require.Positive(t, r.Elapsed)
	require.Positive(t, r.Gap.Seconds)
	for i, n := range f.numbers {
		require.EqualValues(t, i, n, "each has its number")
	}
}

// TestWholeBroadcast does not end a measurement with answers to earlier messages: B2.
func TestWholeBroadcast(t *testing.T) {
	f := newFakeMember()
	l, _ := started(t, f, Setting{Size: 16, Outstanding: 1})
	earlier := <-f.given
	l.begin(0)
	earlier.Finish(nil)
	over, cancel := context.WithCancel(t.Context())
	cancel()
	require.ErrorIs(t, l.end(over), context.Canceled)
	f.answer(1)
	require.NoError(t, l.end(over))
}

// TestOpenLoop sends what is due without an answer, and counts latencies of what was due while it measured:
// B1, B2.
func TestOpenLoop(t *testing.T) {
	for _, poisson := range []bool{false, true} {
		f := newFakeMember()
		l, ended := started(t, f, Setting{Size: 16, Rate: 10_000, Poisson: poisson})
		const slice = time.Millisecond
		l.begin(slice)
		waiting := []*Message{<-f.given}
		for waiting[len(waiting)-1].from < l.from+slice { // They come though nothing is answered.
			waiting = append(waiting, <-f.given)
		}
		for _, m := range waiting {
			m.Finish(nil)
		}
		require.NoError(t, l.end(t.Context()))
		l.stop()
		go func() {
			for m := range f.given {
				m.Finish(nil)
			}
		}()
		require.NoError(t, <-ended)
		close(f.given)
		r, err := l.result()
		require.NoError(t, err)
		require.EqualValues(t, len(waiting), r.Counted)
		require.Equal(t, l.to-l.from, r.Elapsed)
		require.NotEmpty(t, r.Lateness)
		require.GreaterOrEqual(t, len(r.Slices), 1)
		due := int64(0)
		again := loneLoad(f, 2, Setting{Size: 16, Rate: 10_000, Poisson: poisson}).pace
		for ; again.next < l.to; again.advance() {
			if again.next >= l.from {
				due++
			}
		}
		require.Equal(t, due, l.latency.TotalCount(), "all that were due, and no others")
	}
}

// TestLate counts what was due and never sent.
func TestLate(t *testing.T) {
	l := loneLoad(nil, 1, Setting{Size: 16, Rate: 1000})
	l.from, l.to = 2*time.Millisecond, 10*time.Millisecond
	dues(l.pace, 7)
	r, err := l.result()
	require.NoError(t, err)
	require.EqualValues(t, 3, r.Late, "those due at 7, 8 and 9 ms")
	require.EqualValues(t, 3, l.latency.TotalCount())
	require.InEpsilon(t, 3e-3, Quantile(l.latency, 100), 1e-2)
}

// TestOpenLoopIsBounded has an open loop wait for answers when too much is in flight: B6.
func TestOpenLoopIsBounded(t *testing.T) {
	require.Equal(t, MaxOutstanding, openRoom(16))
	require.Equal(t, 32, openRoom(MaxSize))
	f := newFakeMember()
	l := loneLoad(f, 2, Setting{Size: 16, Rate: MaxRate})
	l.unmade = 2
	ended := running(t, l)
	f.answer(6)
	require.Eventually(t, func() bool { return len(f.given) == 2 }, guard, time.Millisecond)
	l.stop()
	f.answer(2)
	require.NoError(t, <-ended)
	require.EqualValues(t, 8, l.given)
}

func TestLoadFails(t *testing.T) {
	closed := Setting{Size: 16, Outstanding: 2}
	f := newFakeMember()
	l, ended := started(t, f, closed)
	(<-f.given).Finish(errors.New("a message that is expired"))
	var wrong *AnswerError
	err := <-ended
	require.ErrorAs(t, err, &wrong)
	require.EqualError(t, err,
		"p2 answered a message that is expired, expected that it delivers all messages")
	require.Equal(t, err, l.end(t.Context()), "the process that measures gets the error, too")

	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(errOver)
	l = loneLoad(newFakeMember(), 1, closed)
	require.ErrorIs(t, l.run(ctx), errOver)
	require.ErrorIs(t, l.end(ctx), errOver)
}

// echoMember finishes messages at once.
type echoMember struct{ fakeMember }

func (*echoMember) Submit(messages []*Message) { Finish(messages, nil) }

// TestLoadAllocatesNothing for a message: B7.
func TestLoadAllocatesNothing(t *testing.T) {
	l := loneLoad(&echoMember{}, 1, Setting{Size: 16, Outstanding: 64})
	l.begin(0)
	all := l.room
	for _, n := range []int{1, 64} {
		require.Zero(t, testing.AllocsPerRun(1000, func() {
			l.submit(t.Context(), all[:n], time.Since(l.begun))
			l.free = l.free[:0]
		}))
	}
	require.EqualValues(t, 65*1001, l.latency.TotalCount())
}

func TestTimeline(t *testing.T) {
	const ms = time.Millisecond
	tl := timeline{width: 10 * ms}
	for at, times := range map[time.Duration]int{1 * ms: 3} {
		require.NoError(t, tl.add(at, ms, times))
	}
	require.NoError(t, tl.add(9*ms, 2*ms, 1))
	require.NoError(t, tl.add(35*ms, 4*ms, 5))
	slices, gap := tl.finish(48 * ms)
	require.Equal(t, Gap{From: 0.009, Seconds: 0.026}, gap)
	require.Len(t, slices, 4, "the last one is not complete")
	counts := make([]int64, len(slices))
	for i, s := range slices {
		for _, bar := range s {
			counts[i] += bar[1]
		}
	}
	require.Equal(t, []int64{4, 0, 0, 5}, counts)
}

func TestAnOpenLoopEndsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	f := newFakeMember()
	require.ErrorIs(t, loneLoad(f, 1, Setting{Size: 16, Rate: 1e6}).run(ctx), context.Canceled)
	require.Empty(t, f.given)
}
