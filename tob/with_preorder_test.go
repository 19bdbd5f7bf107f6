package tob_test

import (
	"maps"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

// preordering is an end whose tob.Preorder answers what the test says.
type preordering struct {
	*end
	learned []tob.Broadcast
	plan    tob.Plan
	epoch   tob.Epoch
	stable  []string
}

func newPreordering(t *testing.T, change ...func(l *tob.Limits)) *preordering {
	t.Helper()
	o := &preordering{end: newEnd(t, change...)}
	o.rebuild(func(p *tob.Parts) {
		p.Preorder = o
		p.Stable = func(m tob.Broadcast) { o.stable = append(o.stable, string(m.Payload)) }
	})
	o.lead(1)
	return o
}

func (o *preordering) Learned(register.Instance) (learned []tob.Broadcast) {
	learned, o.learned = o.learned, nil
	return learned
}

func (o *preordering) Plan(e tob.Epoch, _ bool) tob.Plan {
	o.epoch = e
	return o.plan
}

func ofStranger(sequence uint64, payload string) tob.Broadcast {
	return tob.Broadcast{Client: stranger(0), Sequence: sequence, Payload: []byte(payload)}
}

// TO3, TO5: a message becomes stable once, and only behind its predecessor.
func TestMessagesBecomeStableOnceAndInOrder(t *testing.T) {
	o := newPreordering(t)
	o.learned = []tob.Broadcast{
		ofStranger(2, "early"), ofStranger(1, "a"), ofStranger(1, "a"), ofStranger(2, "b"),
	}
	o.Launch()
	require.Equal(t, []string{"a", "b"}, o.stable)
	require.Equal(t, []string{"L1 in 1.p1.1: [a b]"}, o.consensus.take())

	o.decided(batch(stranger(0), 1, "a"))
	require.Equal(t, []string{"L2 in 1.p1.1: [b]"}, o.consensus.take())
	o.decided(batch(stranger(0), 2, "b", "c"))
	require.Equal(t, []string{"a", "b", "c"}, o.stable)
}

func TestAnEpochEndsWithAnInstanceThatDeliversNothing(t *testing.T) {
	o := newPreordering(t)
	a, b := batch(stranger(0), 1, "a"), batch(stranger(0), 2, "b", "c")
	o.decided(a)
	o.decided(b)
	messages, bytes := o.epoch.Delivered()
	require.Equal(t, []int{1, 3, len(a) + len(b)}, []int{int(o.epoch.First()), messages, bytes})
	o.decided(a)
	o.decided(batch(stranger(0), 4, "d"))
	require.EqualValues(t, 4, o.epoch.First())

	o.CheckpointSoon()
	o.Launch()
	o.history.Forced()
	o.disk.ForceAll()
	require.True(t, o.disk.Durable[0].Preordered())
	require.False(t, tableAfter(a).Preordered())
	require.False(t, tableAfter().Preordered())
	o.rebuild(func(*tob.Parts) {}).Launch()
	require.EqualValues(t, 4, o.epoch.First(), "the checkpoint has the epoch")
}

// Trap Q32: a stable message must be delivered, so a client is forgotten only at the end of an epoch.
func TestAllTablesForgetClientsAtTheEndOfAnEpoch(t *testing.T) {
	o := newPreordering(t, func(l *tob.Limits) { l.Clients = 1 })
	following := tob.NewClients(o.limits, true, tob.Checkpoint{Next: 1})
	deciding := tob.NewClients(o.limits, true, tob.Checkpoint{Next: 1})
	for i, b := range []register.Value{batch(stranger(0), 1, "a"), batch(stranger(1), 1, "b"), {0xc0}} {
		o.decided(b)
		following.Deliver(o.history.Batches[i])
		deciding.Decide(b)
		require.Equal(t, o.Table(), following.Checkpoint())
		require.Equal(t, o.Table(), deciding.Checkpoint())
		require.Equal(t, i == 2, o.Table().Horizon > 0)
	}
	o.learned = []tob.Broadcast{ofStranger(1, "again")}
	o.Launch()
	require.Equal(t, []string{"a", "b"}, o.stable, "its client is forgotten")
}

func TestALeaderProposesFromItsPoolOnlyBehindTheSeal(t *testing.T) {
	o := newPreordering(t)
	o.broadcast("own")
	require.Empty(t, o.consensus.take())
	o.plan = tob.Plan{Sealed: true, Reopen: true}
	o.plan.Rest = []tob.Broadcast{ofStranger(3, "gap"), ofStranger(1, "a")}
	o.Launch()
	p := o.consensus.last()
	require.Equal(t, []string{"L1 in 1.p1.1: [a own]"}, o.consensus.take())
	o.broadcast("later")
	o.decide(p)
	require.Equal(t, []string{"L2 in 1.p1.1: []"}, o.consensus.take(), "the epoch ends although more waits")
}

func TestAllStableMessagesComeBeforeThePool(t *testing.T) {
	frame := len(batch(stranger(0), 1, "a"))
	o := newPreordering(t, func(l *tob.Limits) { l.Batch = 2 * frame })
	o.plan = tob.Plan{Sealed: true}
	o.plan.Rest = []tob.Broadcast{ofStranger(1, "a"), ofStranger(2, "b"), ofStranger(3, "c")}
	o.broadcast("x")
	require.Equal(t, []string{"L1 in 1.p1.1: [a b]"}, o.consensus.take())
}

func TestALeaderEndsASealedEpochOnlyForAReason(t *testing.T) {
	for name, reason := range map[string]func(o *preordering){
		"none":    func(o *preordering) { o.plan.Decided = o.Next() },
		"a wish":  func(o *preordering) { o.plan.Reopen = true },
		"a hole":  func(o *preordering) { o.consensus.highest = o.Next() },
		"decided": func(o *preordering) { o.plan.Decided = o.Next() + 1 },
		"a crowd": func(o *preordering) { o.decided(batch(stranger(1), 1, "b")) },
	} {
		o := newPreordering(t, func(l *tob.Limits) { l.Clients = 1 })
		o.decided(batch(stranger(0), 1, "a"))
		reason(o)
		o.plan.Sealed = true
		o.Launch()
		require.Equal(t, name != "none", len(o.consensus.take()) == 1, name)
	}
}

func TestAnEpochShowsWhatWaits(t *testing.T) {
	o := newPreordering(t)
	none := func(tob.Outcome) {}
	o.BroadcastAs(tob.Broadcast{Client: tob.Client{Process: 3, Born: 2}, Sequence: 1}, none)
	o.BroadcastAs(tob.Broadcast{Client: stranger(1), Sequence: 2, Payload: []byte("gap")}, none)
	o.Receive(2, tob.Forward{Frames: batch(stranger(0), 1, "forwarded")})
	o.BroadcastAll([][]byte{[]byte("a"), []byte("b"), []byte("c")}, func(int, int, tob.Outcome) {})
	var own []string
	for m := range o.epoch.Own(map[tob.Client]uint64{o.own(): 1}) {
		own = append(own, string(m.Payload))
	}
	require.Equal(t, []string{"b", "c"}, own)
	require.Equal(t, map[tob.Client]uint64{{Process: 3, Born: 2}: 1, stranger(0): 1, o.own(): 1},
		maps.Collect(o.epoch.Unstable()))
	messages, _ := o.epoch.Backlog()
	require.Equal(t, 6, messages)
}

// Parts.Stable is called once with each message, also if an image replaces some instances of its epoch.
func TestAnInstallWithinAnEpochKeepsItsStableMessages(t *testing.T) {
	o := newPreordering(t)
	o.rebuild(func(p *tob.Parts) { p.Images = true })
	o.learned = []tob.Broadcast{ofStranger(1, "a"), ofStranger(2, "b")}
	o.Launch()
	table := tob.NewClients(o.limits, true, tob.Checkpoint{Next: 1})
	table.Deliver(batch(stranger(0), 1, "a"))
	o.install(table.Checkpoint())
	o.disk.Force()
	o.decided(batch(stranger(0), 2, "b"))
	require.Equal(t, []string{"a", "b"}, o.stable)
}

func TestTheBroadcastOfAForgottenClientExpiresWithTheEpoch(t *testing.T) {
	o := newPreordering(t, func(l *tob.Limits) { l.Clients = 1 })
	var outcome tob.Outcome
	o.BroadcastAs(ofStranger(3, "gap"), once(t, &outcome))
	o.decided(join(batch(stranger(0), 1, "a"), batch(stranger(1), 1, "b")))
	require.Equal(t, tob.Pending, outcome.Status)
	o.decided(register.Value{0xc0})
	require.Equal(t, tob.Expired, outcome.Status)
}

func TestABacklogHasTheBytesOfOwnAndForwardedMessages(t *testing.T) {
	o, forwarded := newPreordering(t), batch(stranger(0), 1, "forwarded")
	o.Receive(2, tob.Forward{Frames: forwarded})
	o.broadcast("own")
	_, bytes := o.epoch.Backlog()
	require.Equal(t, len(forwarded)+len(batch(o.own(), 1, "own")), bytes)
}

func TestASealedEpochGoesOnBehindABatchFromThePool(t *testing.T) {
	o := newPreordering(t)
	o.plan.Sealed = true
	o.broadcast("a")
	o.decide(o.consensus.last())
	require.Equal(t, []string{"L1 in 1.p1.1: [a]"}, o.consensus.take())
}

func TestThePoolFillsTheRoomThatStableMessagesLeave(t *testing.T) {
	o := newPreordering(t, func(l *tob.Limits) { l.Batch = 4 * len(batch(stranger(0), 1, "a")) })
	o.plan = tob.Plan{Sealed: true, Rest: []tob.Broadcast{ofStranger(1, "a"), ofStranger(2, "b")}}
	o.broadcast("x", "y", "z")
	require.Equal(t, []string{"L1 in 1.p1.1: [a b x y]"}, o.consensus.take())
}

func TestAStableMessageThatIsLongerThanABatchGoesAlone(t *testing.T) {
	o := newPreordering(t, func(l *tob.Limits) { l.Batch = 1 })
	o.learned = []tob.Broadcast{ofStranger(1, "a"), ofStranger(2, "b")}
	o.Launch()
	require.Equal(t, []string{"L1 in 1.p1.1: [a]"}, o.consensus.take())
}

// Trap 4.
func TestADeliveredStableMessageHidesNoHole(t *testing.T) {
	o := newPreordering(t)
	o.learned = []tob.Broadcast{ofStranger(1, "a")}
	o.Launch()
	o.decide(o.consensus.last())
	o.consensus.highest = o.Next()
	require.True(t, o.epoch.Hole())
}

func TestTheEpochOfATableWithoutClientsIsNoClient(t *testing.T) {
	c := tob.NewClients(limits(), true, tob.Checkpoint{Next: 4}).Checkpoint()
	require.Equal(t, c, tob.NewClients(limits(), true, c).Checkpoint())
}
