package node

import (
	"context"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
	"paxon/tob/frame"
)

// together runs submit while the loop is held, so that all its messages wait for the same iteration.
func together(t *testing.T, n *Node, submit func()) {
	t.Helper()
	require.NoError(t, n.AwaitLeader(t.Context())) // Broadcast sends nothing before that.
	held, free := make(chan struct{}), make(chan struct{})
	defer close(free)
	require.True(t, n.Post(func() {
		close(held)
		<-free
	}))
	<-held
	submit()
}

// framesOf returns how many messages each delivered frame has.
func framesOf(t *testing.T, n *Node) (counts []uint64) {
	t.Helper()
	_, next := n.Bounds()
	for l := register.Instance(1); l < next; {
		batches, err := n.Batches(l)
		require.NoError(t, err)
		for _, batch := range batches {
			for s := frame.ScanRuns(batch); s.Next(); {
				counts = append(counts, s.Run.Count)
			}
			l++
		}
	}
	return counts
}

// leaving is a context that ends as soon as its caller waits.
type leaving struct {
	context.Context
	cancel func()
}

func (l leaving) Done() <-chan struct{} {
	l.cancel()
	return l.Context.Done()
}

// Each message has its own outcome, also beside one that is too large or whose caller has left.
func TestCallsThatWaitTogetherShareAFrame(t *testing.T) {
	c := newCluster(t, 1, "paxos", func(c *Config) { c.Options.Limits.Payload = sharedBytes / 2 })
	c.open()
	n := c.nodes[1]
	half := large("f", sharedBytes/2)
	var ended sync.WaitGroup
	outcomes := map[string][]tob.Outcome{}
	submit := func(payload string) {
		ended.Add(1)
		require.NoError(t, n.Submit(c.ctx, tob.Broadcast{Payload: []byte(payload)}, func(o tob.Outcome) {
			outcomes[payload] = append(outcomes[payload], o)
			ended.Done()
		}))
	}
	together(t, n, func() {
		submit("a")
		left, cancel := context.WithCancel(c.ctx)
		_, err := n.Broadcast(leaving{left, cancel}, []byte("b"))
		require.ErrorIs(t, err, context.Canceled)
		require.NotErrorIs(t, err, ErrNotSent)
		for _, payload := range []string{"c", half + "!", "d", "e", half, "g"} {
			submit(payload)
		}
	})
	ended.Wait()
	delivered := c.delivered(1, 7)
	require.Equal(t, []string{"a", "b", "c", "d", "e", half, "g"}, payloads(delivered))
	want := map[string][]tob.Outcome{half + "!": {{Status: tob.TooLarge}}}
	for _, d := range delivered {
		want[string(d.Payload)] = []tob.Outcome{{Status: tob.Delivered, Position: d.Position}}
	}
	delete(want, "b")
	require.Equal(t, want, outcomes)
	require.Equal(t, []uint64{3, 2, 2}, framesOf(t, n), "the rejected message and sharedBytes end a frame")
	require.NoError(t, n.room.drain(c.ctx), "all room comes back")
	n.room.give(n.room.size)
}

func TestOtherCallsEndASharedFrame(t *testing.T) {
	c := newCluster(t, 1, "paxos", nil)
	c.open()
	n := c.nodes[1]
	client, err := n.NewClient(c.ctx)
	require.NoError(t, err)
	submit := func(m tob.Broadcast, payloads ...string) {
		for _, payload := range payloads {
			m.Payload = []byte(payload)
			require.NoError(t, n.Submit(c.ctx, m, func(tob.Outcome) {}))
		}
	}
	together(t, n, func() {
		submit(tob.Broadcast{}, "a", "b")
		_, err := n.SubmitAll(c.ctx, [][]byte{[]byte("c")}, func(int, int, tob.Outcome) {})
		require.NoError(t, err)
		submit(tob.Broadcast{}, "d")
		submit(tob.Broadcast{Client: client, Sequence: 1}, "named")
		submit(tob.Broadcast{}, "e", "f")
	})
	var own []string
	for _, d := range c.delivered(1, 7) {
		if d.Client != client {
			own = append(own, string(d.Payload))
		}
	}
	require.Equal(t, []string{"a", "b", "c", "d", "e", "f"}, own)
	require.ElementsMatch(t, []uint64{2, 1, 1, 1, 2}, framesOf(t, n))
}

func TestEachSubmitCopiesItsPayload(t *testing.T) {
	c := newCluster(t, 1, "paxos", nil)
	c.open()
	n, one, many := c.nodes[1], func(tob.Outcome) {}, func(int, int, tob.Outcome) {}
	var want []string
	for _, text := range []string{large("a", 2*sharedBytes), "b", large("c", sharedBytes)} {
		client, err := n.NewClient(c.ctx)
		require.NoError(t, err)
		together(t, n, func() {
			b := []byte(text)
			defer clear(b)
			named := tob.Broadcast{Client: client, Sequence: 1, Payload: b}
			require.NoError(t, n.Submit(c.ctx, tob.Broadcast{Payload: b}, one))
			require.NoError(t, n.SubmitSigned(c.ctx, named, nil, one))
			_, err := n.SubmitAll(c.ctx, [][]byte{b[1:], b}, many)
			require.NoError(t, err)
			_, err = n.SubmitAllAs(c.ctx, client, 2, [][]byte{b}, many)
			require.NoError(t, err)
		})
		want = append(want, text, text, text[1:], text, text)
		require.ElementsMatch(t, want, payloads(c.delivered(1, len(want))))
	}
}

// Each waiting message holds the memory of its copy, so that must fit the payload.
func TestShortPayloadsHoldLittleMemory(t *testing.T) {
	c := newCluster(t, 1, "paxos", nil)
	c.open()
	n := c.nodes[1]
	client, err := n.NewClient(c.ctx)
	require.NoError(t, err)
	c.broadcast(1, large("a", 16*sharedBytes)) // Its memory is in the pool now.
	together(t, n, func() {
		for i := range uint64(4) {
			named := tob.Broadcast{Client: client, Sequence: i + 1, Payload: []byte("b")}
			require.NoError(t, n.Submit(c.ctx, named, func(tob.Outcome) {}))
			require.NoError(t, n.Submit(c.ctx, tob.Broadcast{Payload: []byte("c")}, func(tob.Outcome) {}))
		}
		n.inbox.Enter(true)
		defer n.inbox.Leave()
		require.Len(t, n.inbox.Requests(), 8)
		for _, waiting := range n.inbox.Requests() {
			s, is := waiting.(*submission)
			require.True(t, is)
			require.Less(t, cap(*s.copies), 4*frameBytes)
		}
	})
}

func TestAfterABurstTheNextSubmissionKeepsItsMemory(t *testing.T) {
	var p pools
	for range 2 * keptLong {
		p.give([]*submission{{payloads: make([][]byte, 0, 8)}})
	}
	for i := range 2 * keptLong {
		require.Equal(t, i < keptLong, p.take().payloads != nil, "submission %d", i)
	}
}
