package tob_test

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// rebuild makes the broadcast anew on the same storage, with parts that change alters.
func (e *end) rebuild(change func(p *tob.Parts)) *end {
	parts := e.Parts
	parts.Configurations = nil
	change(&parts)
	e.TOB = tob.New(parts)
	return e
}

// cast is an end with roles.
type cast struct {
	*end
	net *fake.Net[tob.RoleMessage]
}

func newCast(t *testing.T, roles tob.Roles, change ...func(l *tob.Limits)) cast {
	t.Helper()
	net := fake.NewNet[tob.RoleMessage](1, 3)
	roles.Net = net
	return cast{newEnd(t, change...).rebuild(func(p *tob.Parts) { p.Roles = &roles }), net}
}

// newRemote makes p1 a process without a history. The keepers are p2 and p3, and p2 learns and leads.
func newRemote(t *testing.T, acceptors ...process.ID) cast {
	t.Helper()
	c := newCast(t, tob.Roles{Keepers: ids{2, 3}, Learners: ids{2}, Acceptors: acceptors})
	c.lead(2)
	return c
}

// told is the messages of the roles since the last call, such as "p2 ASK([#1 since L1])".
func (c cast) told() (all []string) {
	for _, s := range c.net.Take() {
		all = append(all, fmt.Sprint(s.To, " ", s.Message))
	}
	return all
}

// receipt makes p2 report messages of a client, from the beginning of an instance on.
func (c cast) receipt(of tob.Client, first, last uint64, l register.Instance) {
	c.ReceiveRole(2, tob.Response{Next: l + 1, Receipts: []tob.Receipt{
		{Client: of, First: first, Last: last, Position: tob.Position{Instance: l}},
	}})
}

// TO5: a receipt that overtakes another one waits for it.
func TestReceiptsEndBroadcastsInOrder(t *testing.T) {
	c := newRemote(t)
	o := c.broadcast("a", "b", "c")
	c.receipt(c.own(), 3, 3, 6)
	c.receipt(c.own(), 2, 1, 5)
	c.receipt(stranger(0), 1, 2, 5)
	c.ReceiveRole(3, tob.Response{Receipts: []tob.Receipt{{Client: c.own(), First: 1, Last: 3}}})
	require.Equal(t, 3, c.Waiting(), "one is early, one is empty, one is foreign, and p3 is no learner")

	c.receipt(c.own(), 1, 2, 5)
	require.Equal(t, []tob.Outcome{delivered(5, 0), delivered(5, 1), delivered(6, 0)},
		[]tob.Outcome{*o[0], *o[1], *o[2]})
	require.EqualValues(t, 7, c.Next())
	require.EqualValues(t, 7, c.consensus.settled)
}

func TestAReceiptEndsOnlyItsMessages(t *testing.T) {
	c := newRemote(t)
	o := c.broadcast("a", "b", "c", "d")
	c.receipt(c.own(), 1, 1, 4)
	c.receipt(c.own(), 2, 3, 5)
	require.Equal(t, []tob.Outcome{delivered(5, 0), delivered(5, 1), {}}, []tob.Outcome{*o[1], *o[2], *o[3]})
	again := tob.Broadcast{Client: c.own(), Sequence: 3}
	require.Equal(t, delivered(5, 1), c.BroadcastAs(again, once(t, o[3])))
}

func TestARemoteProcessAsksWhenItsPatienceEnds(t *testing.T) {
	c := newRemote(t)
	c.broadcast("a")
	for _, next := range []uint64{1, 1, 2} {
		c.Heard(2, omega.Progress{Next: next})
		require.Empty(t, c.told())
	}
	c.BroadcastAs(tob.Broadcast{Client: stranger(0), Sequence: 4}, func(tob.Outcome) {})
	c.Heard(2, omega.Progress{Next: 2})
	asked := c.net.Take()
	require.Len(t, asked, 1)
	require.Equal(t, tob.Ask{Missing: []tob.Missing{
		{Client: c.own(), First: 1, Last: math.MaxUint64, Since: 1},
		{Client: stranger(0), First: 4, Last: 4, Since: 2},
	}}, asked[0].Message)
}

func TestAStandingEndsTheBroadcastsUpToItsSequence(t *testing.T) {
	c := newRemote(t)
	o := c.broadcast("a", "b", "c")
	c.ReceiveRole(2, tob.Response{First: 7, Next: 9, Standings: []tob.Standing{
		{State: tob.ClientState{Client: stranger(0), Sequence: 1}},
		{State: tob.ClientState{Client: c.own(), Sequence: 2, Position: tob.Position{Instance: 3}}},
	}})
	require.Equal(t, []tob.Outcome{{Status: tob.Forgotten}, delivered(3, 0), {}},
		[]tob.Outcome{*o[0], *o[1], *o[2]})
}

// TO3: a message of a forgotten client gets a new name only if no dropped instance can have delivered it.
func TestARemoteProcessRenamesOnlyUndeliveredMessages(t *testing.T) {
	for first, want := range map[register.Instance]tob.Status{1: tob.Pending, 2: tob.Expired} {
		c := newRemote(t)
		o := c.broadcast("a")
		c.sent()
		c.ReceiveRole(2, tob.Response{First: first, Next: 9, Standings: []tob.Standing{
			{State: tob.ClientState{Client: c.own()}, Forgotten: true},
		}})
		c.Launch()
		require.Equal(t, want, o[0].Status)
		if want == tob.Expired {
			require.Empty(t, c.sent())
			continue
		}
		require.Equal(t, []string{"p2 FORWARD[a]"}, c.sent())
		c.receipt(tob.Client{Process: 1, Incarnation: 1, Number: 1, Born: 9}, 1, 1, 9)
		require.Equal(t, delivered(9, 0), *o[0])
	}
}

// The copy of a remote acceptor may be the last durable trace of a decision.
func TestARemoteAcceptorForgetsOnlyWhatAMajorityOfKeepersHas(t *testing.T) {
	c := newRemote(t, 1, 2, 3)
	c.Heard(2, omega.Progress{Next: 20, Stable: 9})
	require.Empty(t, c.disk.Pending())
	require.EqualValues(t, 1, c.consensus.settled)

	c.Heard(3, omega.Progress{Next: 20, Stable: 5})
	c.Heard(3, omega.Progress{Next: 20, Stable: 6})
	require.Equal(t, []tob.Checkpoint{{Next: 5}}, c.disk.Pending())
	require.NotContains(t, c.events, "forget below 5", "the floor is not durable yet")
	c.disk.ForceAll()
	require.Contains(t, c.events, "forget below 5")

	c.Heard(3, omega.Progress{Next: 20, Stable: 5})
	require.Empty(t, c.disk.Pending())
}

func TestTheFloorStaysWhereAnAskNeedsTheHistory(t *testing.T) {
	c := newRemote(t)
	c.Heard(2, omega.Progress{Next: 4})
	c.broadcast("a")
	c.Heard(2, omega.Progress{Next: 20, Stable: 9})
	c.Heard(3, omega.Progress{Next: 20, Stable: 9})
	c.disk.ForceAll()
	require.EqualValues(t, 4, c.Progress().Stable)
}

func TestARemoteAcceptorWithholdsFromALeaderThatLags(t *testing.T) {
	c := newRemote(t, 1, 2, 3)
	c.Heard(3, omega.Progress{Next: 9})
	c.broadcast("a")
	c.Heard(2, omega.Progress{Next: 4})
	require.Len(t, c.links.Stubborn(2), 1)
	c.Heard(2, omega.Progress{Next: 8})
	c.Launch()
	require.Empty(t, c.links.Stubborn(2))
	c.Heard(2, omega.Progress{Next: 9})
	c.Launch()
	require.Len(t, c.links.Stubborn(2), 1)
}

func TestALearnerRespondsUnlessTheLeaderDoes(t *testing.T) {
	far := tob.Client{Process: 3, Born: 1}
	for _, row := range []struct {
		learners ids
		leader   process.ID
		responds bool
	}{{ids{1, 2}, 1, true}, {ids{1, 2}, 2, false}, {ids{1}, 2, true}, {ids{2}, 1, false}} {
		c := newCast(t, tob.Roles{Keepers: ids{1, 2}, Learners: row.learners})
		c.lead(row.leader)
		c.learn(1, batch(stranger(0), 1, "a"))
		c.learn(2, join(batch(stranger(0), 2, "b", "c"), batch(far, 1, "d", "e"), batch(stranger(1), 1, "f")))
		var want []string
		if row.responds {
			want = []string{"p3 RESPONSE([#1-2 at 2/2],next=L3)"}
		}
		require.Equal(t, want, c.told(), row)
	}
}

func TestALearnerFindsReceiptsInItsHistory(t *testing.T) {
	far := tob.Client{Process: 3, Born: 1}
	c := newCast(t, tob.Roles{Keepers: ids{1, 2}, Learners: ids{1}})
	for l := range uint64(5) {
		c.learn(c.Next(), join(batch(stranger(0), l+1, "x"), batch(far, l+1, "y")))
	}
	c.told()
	ask := func(from process.ID, first, last uint64) []string {
		missing := tob.Missing{Client: far, First: first, Last: last, Since: 1}
		c.ReceiveRole(from, tob.Ask{Missing: []tob.Missing{missing}})
		for reads := 0; c.history.Serve() > 0; reads++ {
			require.Less(t, reads, 5)
		}
		return c.told()
	}
	require.Equal(t, []string{"p3 RESPONSE([#2 at 2/1 #3 at 3/1],next=L6)"}, ask(3, 2, 3))
	require.Equal(t, []string{"p3 RESPONSE([#5 at 5/1],next=L6)"}, ask(3, 5, 9))
	require.Equal(t, []string{"p3 RESPONSE([],next=L6)"}, ask(3, 6, 9))
	require.Empty(t, ask(2, 2, 3), "p2 has a history of its own")
}

func TestAKeeperWithoutACopyGetsTheValueOfADecision(t *testing.T) {
	c := newCast(t, tob.Roles{Keepers: ids{1, 2, 3}, Learners: ids{1}, Acceptors: ids{1, 2}})
	c.lead(1)
	c.broadcast("a")
	p := c.consensus.last()
	c.decide(p)
	require.Equal(t, []string{
		"p2 DECISION(L1,1.p1.1)", fmt.Sprintf("p3 DECISION(L1,1.p1.1,%d bytes)", len(p.value)),
	}, c.sent())
}

func TestAStandingMayLieBehindAllMessagesThatWait(t *testing.T) {
	c := newRemote(t)
	var o tob.Outcome
	c.BroadcastAs(ofStranger(1, "a"), once(t, &o))
	c.ReceiveRole(2, tob.Response{Next: 9, Standings: []tob.Standing{
		{State: tob.ClientState{Client: stranger(0), Sequence: 3}},
	}})
	require.Equal(t, tob.Forgotten, o.Status)
}

func TestARemoteProcessRemembersItsOwnClientAndTheNewestOthers(t *testing.T) {
	c := newCast(t, tob.Roles{Keepers: ids{2, 3}, Learners: ids{2}}, func(l *tob.Limits) { l.Clients = 1 })
	broadcast := func(of tob.Client) tob.Status {
		return c.BroadcastAs(tob.Broadcast{Client: of, Sequence: 1}, func(tob.Outcome) {}).Status
	}
	for _, of := range []tob.Client{c.own(), stranger(0), stranger(1)} {
		broadcast(of)
		c.receipt(of, 1, 1, c.Next())
	}
	require.Equal(t, []tob.Status{tob.Delivered, tob.Pending, tob.Delivered},
		[]tob.Status{broadcast(c.own()), broadcast(stranger(0)), broadcast(stranger(1))})
}

func TestTheReceiptsOfAnAnswerEndWhereItsStandingsAre(t *testing.T) {
	far := tob.Client{Process: 3, Born: 1}
	c := newCast(t, tob.Roles{Keepers: ids{1, 2}, Learners: ids{1}})
	c.learn(1, batch(far, 1, "a"))
	c.ReceiveRole(3, tob.Ask{Missing: []tob.Missing{{Client: far, First: 1, Last: 9, Since: 1}}})
	c.learn(2, batch(far, 2, "b"))
	c.told()
	c.history.Serve()
	require.Equal(t, []string{"p3 RESPONSE([#1 at 1/0],next=L2)"}, c.told())
}

// With a Sequencer, the leader may never see the request.
func TestALearnerLeavesResponsesToTheLeaderOnlyWithoutASequencer(t *testing.T) {
	for responses, sequencer := range []tob.Sequencer{nil, &byHand{}} {
		c := newCast(t, tob.Roles{Keepers: ids{1, 2}, Learners: ids{1, 2}})
		c.Sequencer = sequencer
		c.lead(2)
		c.learn(1, batch(tob.Client{Process: 3, Incarnation: 1, Born: 1}, 1, "x"))
		require.Len(t, c.told(), responses)
	}
}
