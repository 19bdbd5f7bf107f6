package pool

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/tob/frame"
)

// poolTest is a pool with the table of clients, and frames that are one letter each.
type poolTest struct {
	*Pool
	clients *Table
	done    []string
}

func newPoolTest() *poolTest {
	return &poolTest{Pool: New(), clients: NewTable(1000, 1000)}
}

// own adds messages of a client that were broadcast here, one of each letter.
func (p *poolTest) own(c frame.Client, first uint64, frames string) {
	for i, f := range frames {
		p.Add(c, Entry{
			First: first + uint64(i), Count: 1, Frame: []byte(string(f)),
			Done: func(int, int, frame.Outcome) { p.done = append(p.done, string(f)) },
		})
	}
}

// received adds messages that another process has forwarded.
func (p *poolTest) received(c frame.Client, first uint64, frames string) {
	for i, f := range frames {
		p.Add(c, Entry{First: first + uint64(i), Count: 1, Frame: []byte(string(f)), Forwarded: true})
	}
}

func (p *poolTest) propose(most int) string { return string(p.ToPropose(most, 0, p.clients)) }
func (p *poolTest) forward(most int) string { return string(p.ToForward(most, 0, p.clients)) }

var a, b, c = client(1, 1), client(2, 1), client(3, 1)

func TestPoolTakesInOrder(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "abc")
	p.received(b, 1, "xyz")
	require.Equal(t, "abcxyz", p.propose(100))
	require.Empty(t, p.propose(100), "it went out already")
	p.own(a, 4, "d")
	require.Equal(t, "d", p.propose(100))
}

func TestPoolLimitsBatches(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "abc")
	p.own(b, 1, "xyz")
	require.Equal(t, "ab", p.propose(2))
	require.Equal(t, "xy", p.propose(2), "the others have their turn")
	require.Equal(t, "c", p.propose(1))
	require.Equal(t, "z", p.propose(2))
	require.Empty(t, p.propose(2))

	p.Add(c, Entry{First: 1, Count: 1, Frame: []byte("long")})
	p.Add(c, Entry{First: 2, Count: 1, Frame: []byte("long")})
	require.Equal(t, "long", p.propose(3), "it goes alone")
	require.Equal(t, "long", p.propose(3))
}

// An entry waits until all messages before it are delivered or proposed. It would be skipped otherwise.
func TestPoolHoldsBackWhatIsOutOfOrder(t *testing.T) {
	p := newPoolTest()
	p.own(a, 2, "bc")
	p.own(a, 5, "e")
	require.Empty(t, p.propose(100))
	p.own(a, 1, "a")
	require.Equal(t, "abc", p.propose(100))
	p.own(a, 4, "d")
	require.Equal(t, "de", p.propose(100))

	p.own(b, 3, "z")
	p.clients.deliverOne(b, 1, position(1, 0))
	p.RewindAll()
	require.Equal(t, "abcde", p.propose(100))
	p.clients.deliverOne(b, 2, position(1, 1))
	p.Enqueue(p.queues[b])
	require.Equal(t, "z", p.propose(100))
}

// Messages of a forgotten client are proposed, though they will be skipped: that tells the process
// whose caller waits.
func TestPoolTakesWhatIsForgotten(t *testing.T) {
	p := newPoolTest()
	p.own(a, 3, "cd")
	p.clients.Horizon = 2
	require.Equal(t, "cd", p.propose(100))
}

func TestPoolRewinds(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "ab")
	p.own(b, 1, "x")
	require.Equal(t, "abx", p.propose(100))
	p.Rewind(p.queues[a])
	require.Equal(t, "ab", p.propose(100))
	p.own(a, 3, "c")
	p.RewindAll()
	require.Equal(t, "abcx", p.propose(100))
	p.Remove(p.queues[a])
	p.clients.deliverOne(a, 1, position(1, 0))
	p.RewindAll()
	require.Equal(t, "bcx", p.propose(100))
}

func TestPoolForwardsItsOwnOnly(t *testing.T) {
	p := newPoolTest()
	p.received(b, 1, "xyz")
	p.own(a, 2, "bc")
	p.own(c, 1, "m")
	require.Equal(t, "m", p.forward(2), "the leader would hold what does not follow")
	p.own(a, 1, "a")
	require.Equal(t, "ab", p.forward(2))
	require.Equal(t, "c", p.forward(2))
	require.Empty(t, p.forward(100))
	p.own(a, 4, "d")
	require.Equal(t, "d", p.forward(100))

	p.Add(c, Entry{First: 2, Count: 1, Frame: []byte("long"), Done: func(int, int, frame.Outcome) {}})
	require.Equal(t, "long", p.forward(3))
}

func TestPoolJoins(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "ab")
	p.own(a, 2, "b")
	p.received(a, 1, "a")
	require.Equal(t, Usage{2, 2}, p.Pool.Own)
	require.Equal(t, Usage{0, 0}, p.Others)
	require.Equal(t, "ab", p.propose(100))

	q := p.queues[a]
	e := p.Remove(q)
	require.True(t, e.Forwarded)
	e.Done(0, 1, frame.Outcome{})
	require.Equal(t, []string{"a"}, p.done)
	p.Remove(q).Done(0, 1, frame.Outcome{})
	require.Equal(t, []string{"a", "b", "b"}, p.done, "both who broadcast it are told")
}

// A message that another process has forwarded here, and that is then broadcast here, still has to go
// to the leader.
func TestPoolForwardsWhatBecomesItsOwn(t *testing.T) {
	p := newPoolTest()
	p.received(a, 1, "abc")
	require.Empty(t, p.forward(100))
	p.own(a, 2, "b")
	require.Equal(t, Usage{1, 1}, p.Pool.Own)
	require.Equal(t, Usage{2, 2}, p.Others)
	require.Empty(t, p.forward(100), "another process sees to the one before it")
	p.Remove(p.queues[a])
	p.clients.deliverOne(a, 1, position(1, 0))
	p.Enqueue(p.queues[a])
	require.Equal(t, "b", p.forward(100))
	p.own(a, 2, "b")
	require.Empty(t, p.forward(100), "it was sent already")
}

// Each call of Broadcast counts, so that a caller who tries again without end is told that the pool is
// full.
func TestPoolCountsCalls(t *testing.T) {
	p := newPoolTest()
	for range 3 {
		done := func(int, int, frame.Outcome) {}
		p.Add(a, Entry{First: 1, Count: 1, Frame: []byte("a"), Done: done, Waits: 1})
	}
	require.Equal(t, Usage{3, 1}, p.Pool.Own)
	p.Remove(p.queues[a])
	require.Equal(t, Usage{}, p.Pool.Own)
}

func TestPoolDisowns(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "abcd")
	p.received(a, 2, "b")
	p.received(a, 5, "e")
	q := p.queues[a]
	for _, e := range p.Disown(q) {
		e.Done(0, 1, frame.Outcome{})
	}
	require.Equal(t, []string{"a", "b", "c", "d"}, p.done)
	require.Equal(t, Usage{0, 0}, p.Pool.Own)
	require.Equal(t, Usage{2, 2}, p.Others)
	require.Len(t, q.Entries, 2)
	require.Empty(t, p.Disown(q))

	p.own(b, 1, "x")
	p.Disown(p.queues[b])
	require.Equal(t, []*Queue{q}, p.All)
	require.NotContains(t, p.queues, b)
}

// A message of a forgotten client that was given up here may be forwarded here later. It goes out with all
// that follow it, so that all processes skip them.
func TestPoolTakesFromWhatComesBack(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "a")
	p.received(a, 2, "b")
	require.Equal(t, "ab", p.propose(100))
	p.Disown(p.queues[a])
	require.Empty(t, p.propose(100))
	p.received(a, 1, "a")
	require.Equal(t, "ab", p.propose(100))
}

// A leader that has proposed a forwarded message does not propose it again when it is broadcast here as
// well.
func TestPoolDoesNotRepeatWhatBecomesItsOwn(t *testing.T) {
	p := newPoolTest()
	p.received(a, 1, "abc")
	require.Equal(t, "abc", p.propose(100))
	p.own(a, 2, "b")
	require.Empty(t, p.propose(100))
}

func TestPoolLeavesNothing(t *testing.T) {
	p := newPoolTest()
	p.own(a, 1, "ab")
	p.own(b, 1, "x")
	p.received(c, 1, "m")
	for _, owner := range []frame.Client{a, b, a, c} {
		q := p.queues[owner]
		p.Remove(q)
		for i, left := range p.All {
			require.Equal(t, i, left.index)
			require.NotEmpty(t, left.Entries)
		}
	}
	require.Empty(t, p.All)
	require.Empty(t, p.queues)
	require.Equal(t, Usage{0, 0}, p.Pool.Own)
	require.Equal(t, Usage{0, 0}, p.Others)
	require.Empty(t, p.propose(100))
	require.Empty(t, p.Ready)

	p.own(a, 3, "c")
	require.Len(t, p.All, 1, "a queue that was emptied comes back")
}

// A queue that grows at its end and shrinks at its beginning uses its memory again, and keeps no frames
// that have left it.
func TestPoolUsesMemoryAgain(t *testing.T) {
	p := newPoolTest()
	for i := range uint64(40) {
		p.own(a, i+1, "x")
	}
	q := p.queues[a]
	sequence := uint64(40)
	e := Entry{Count: 1, Frame: []byte("x"), Waits: 1, Done: func(int, int, frame.Outcome) {}}
	allocs := testing.AllocsPerRun(1000, func() {
		sequence++
		e.First = sequence
		p.Add(a, e)
		p.Remove(q)
		p.ToPropose(10, 0, p.clients)
	})
	require.Zero(t, allocs)
	require.LessOrEqual(t, cap(q.memory.Value), 128)
	for _, e := range q.memory.Value[:cap(q.memory.Value)-cap(q.Entries)] {
		require.Nil(t, e.Frame)
	}
}

func TestACallerOfAPartOfARunCountsFromItsOwnBeginning(t *testing.T) {
	var calls []string
	done := Both(nil, func(first, count int, o frame.Outcome) {
		calls = append(calls, fmt.Sprint(first, count, o.Position))
	}, 2, 3)
	done(0, 1, frame.Outcome{Status: frame.Delivered, Position: position(8, 0)})
	done(1, 1, frame.Outcome{Status: frame.Delivered, Position: position(8, 1)})
	done(1, 2, frame.Outcome{Status: frame.Delivered, Position: position(9, 0)})
	done(3, 4, frame.Outcome{Status: frame.Delivered, Position: position(10, 0)})
	require.Equal(t, []string{"0 1 9/1", "1 2 10/0"}, calls)
}

// TO1: a process forwards only messages that have a caller there.
func TestAForwardedMessageGoesOutOnceItHasACaller(t *testing.T) {
	p := newPoolTest()
	p.received(a, 1, "x")
	require.Empty(t, p.forward(100))
	p.own(a, 1, "x")
	require.Equal(t, "x", p.forward(100))
}

// A caller that has broadcast one message of a run by itself gets the outcome of that one. It does not
// matter which came first, the run or the single message.
func TestPoolJoinsOneOfARun(t *testing.T) {
	for _, oneFirst := range []bool{false, true} {
		p := newPoolTest()
		var all, one []frame.Position
		run := Entry{First: 5, Count: 4, Frame: []byte("run"), Waits: 4}
		run.Done = func(first, n int, o frame.Outcome) {
			for i := range n {
				require.Len(t, all, first+i)
				all = append(all, o.After(i).Position)
			}
		}
		alone := Entry{First: 6, Count: 1, Frame: []byte("1"), Waits: 1}
		alone.Done = func(_, n int, o frame.Outcome) {
			require.Equal(t, 1, n)
			one = append(one, o.Position)
		}
		if oneFirst {
			run, alone = alone, run
		}
		p.Add(a, run)
		p.Add(a, alone)
		require.Equal(t, 5, p.Pool.Own.Messages)
		require.Len(t, p.queues[a].Entries, 1)
		e := p.Remove(p.queues[a])
		require.Equal(t, "run", string(e.Frame))
		e.Done(0, 4, frame.Outcome{Status: frame.Delivered, Position: position(9, 3)})
		want := []frame.Position{position(9, 3), position(9, 4), position(9, 5), position(9, 6)}
		require.Equal(t, want, all)
		require.Equal(t, []frame.Position{position(9, 4)}, one)
		require.Equal(t, Usage{}, p.Pool.Own)
	}
}

func TestPoolCountsASignatureOnlyAgainstTheForwarder(t *testing.T) {
	p := newPoolTest()
	p.Add(a, Entry{First: 1, Count: 2, Frame: []byte("abSIG"), Signed: 3, From: 2})
	p.Add(a, Entry{First: 3, Count: 1, Frame: []byte("cSIG"), Signed: 3, From: 2})
	require.Equal(t, Usage{3, 3}, p.Others)
	require.Equal(t, Usage{3, 9}, *p.HeldFor(2))
	require.Zero(t, *p.HeldFor(3))
	p.Remove(p.QueueOf(a))
	require.Equal(t, Usage{1, 1}, p.Others)
	require.Equal(t, Usage{1, 4}, *p.HeldFor(2))
	p.Remove(p.QueueOf(a))
	require.Nil(t, p.QueueOf(a))
}

func TestPoolKnowsWhichMessagesItHas(t *testing.T) {
	p := newPoolTest()
	p.received(a, 2, "b")
	holds := func(r *frame.Run) bool {
		_, holds := p.Holds(r)
		return holds
	}
	for sequence, want := range []bool{false, false, true, false} {
		r := &frame.Run{Client: a, First: uint64(sequence), Count: 1, Frame: []byte("b")}
		require.Equal(t, want, p.Has(a, r.First))
		require.Equal(t, want, p.QueueOf(a).Overlaps(r))
		require.Equal(t, want, holds(r))
	}
	require.False(t, p.Has(b, 2))
	require.False(t, holds(&frame.Run{Client: b, First: 2, Count: 1, Frame: []byte("b")}))
	require.False(t, holds(&frame.Run{Client: a, First: 2, Count: 1, Frame: []byte("x")}))
}

func TestPoolProposesWhatAForwardHasPassedOver(t *testing.T) {
	p := newPoolTest()
	require.False(t, p.Waits(p.clients))
	p.own(a, 1, "a")
	require.True(t, p.Waits(p.clients))
	p.received(a, 2, "b")
	p.own(b, 2, "y")
	require.Equal(t, "a", p.forward(100))
	require.True(t, p.Waits(p.clients))
	require.Equal(t, "b", p.propose(100))
	p.received(c, 2, "z")
	require.Empty(t, p.forward(100))
	require.False(t, p.Waits(p.clients), "y and z wait for the messages before them")
}

func TestAMessageThatIsNotForwardedStillWaits(t *testing.T) {
	p := newPoolTest()
	p.received(a, 1, "a")
	require.Empty(t, p.forward(100))
	require.True(t, p.Waits(p.clients), "a leader may still propose it")
}
