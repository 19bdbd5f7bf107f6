package generalized_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/generalized"
	"paxon/sim"
	"paxon/tob"
)

func TestKeys(t *testing.T) {
	for _, pair := range [][2]string{{"write A 1", "write A 2"}, {"read A", "write A 1"}, {"m2", "m13..."}} {
		assert.True(t, generalized.Keys(pair[0], pair[1]), pair)
	}
	for _, pair := range [][2]string{
		{"read A", "read A"}, {"write A 1", "write B 1"}, {"m3", "m4"}, {"", "read "},
	} {
		assert.False(t, generalized.Keys(pair[0], pair[1]), pair)
	}
}

func TestRefusals(t *testing.T) {
	for _, parameters := range []string{"fast", "seal-0", "seal--1", "seal-x", "unique:centered", "unique:"} {
		_, err := generalized.Parse(parameters)
		require.ErrorContains(t, err, "expected centered or unique", parameters)
	}
	require.ErrorContains(t, variant(t, "generalized=centered+roles").Check(7),
		"p2, which is no acceptor")
	require.ErrorContains(t, variant(t, "generalized=unique:seal-9").Check(65), "at most 64")
	half := generalized.Relation{Name: "x"}
	v, err := seasons.Compose(generalized.Season(generalized.Config{Relation: half}))
	require.NoError(t, err)
	require.ErrorContains(t, v.Check(3), "half a relation")
	v.Enough = quorum.System{}.Classic
	require.ErrorContains(t, v.Check(3), "use the season quorums")
}

// TestOwnRelation declares a conflict in one direction. It counts in both.
func TestOwnRelation(t *testing.T) {
	v, err := seasons.Compose(generalized.Season(generalized.Config{Relation: generalized.Relation{
		Name: "counter", Conflict: func(a, _ string) bool { return a == "get" },
	}}))
	require.NoError(t, err)
	assert.Equal(t, "generalized=by-counter", v.Name)
	s := newStage(t, v, 4, seasons.DefaultOptions())
	s.split()
	s.finish(time.Second)
	for i, other := range []string{"add 1", "get"} {
		clear(s.sent)
		s.broadcast(3, fmt.Sprintf("add %d1", i))
		s.broadcast(4, other)
		s.finish(time.Second)
		assert.Equal(t, 3*i, s.sent["PREPARE"], other)
	}
}

// TestSeparateRoles has two clients, a leader, three acceptors and two learners. Clients and acceptors
// deliver nothing, and follow the epochs all the same.
func TestSeparateRoles(t *testing.T) {
	s := settled(t, "generalized=seal-3+roles=c.c.p.a.a.a.l.l", 8)
	s.split()
	for i, want := range []struct {
		first, second string
		fast          bool
	}{{"read A", "read B", true}, {"write B", "read B", false}, {"write A", "read B", true}} {
		first, second := fmt.Sprint(want.first, " ", i), fmt.Sprint(want.second, " ", i)
		s.broadcast(1, first)
		s.broadcast(2, second)
		s.finish(100 * step)
		assert.Equal(t, want.fast, max(s.took[7][first], s.took[8][second]) < 3*step, first)
	}
	assert.Equal(t, 3, s.sent["SEAL"])
	assert.Empty(t, s.stable[4])
}

// TestClassicQuorum stops one of three processes, and starts it again.
func TestClassicQuorum(t *testing.T) {
	for _, name := range recoveries() {
		s := settled(t, name, 3)
		fast := func(payload string) bool {
			s.broadcast(3, payload)
			s.finish(time.Second)
			return s.took[3][payload] < 3*step
		}
		s.Crash(2)
		assert.False(t, fast("before the suspicion"), name)
		assert.Equal(t, name == "generalized=unique", fast("after it"), name)
		assert.Less(t, int(s.took[3]["after it"]/step), 7, "%s waits for no time-out", name)
		s.Start(2)
		s.finish(time.Second)
		assert.True(t, fast("after the restart"), name)
	}
}

// TestFullTable makes the first messages of three clients stable while the table has room for one. A table
// that forgets a client at once would skip the third (trap Q32, docs/traps.md).
func TestFullTable(t *testing.T) {
	o := seasons.DefaultOptions()
	o.Limits.Clients = 1
	s := newStage(t, variant(t, "generalized=seal-4"), 3, o)
	s.finish(time.Second)
	old := tob.Broadcast{Client: s.tob(1).Client(), Sequence: 1}
	for round := range 3 {
		for _, p := range s.All() {
			s.broadcast(p, fmt.Sprint("write ", p, " ", round))
		}
		s.finish(2 * time.Second)
		assert.Len(t, s.stable[2], 3*(round+1))
	}
	assert.Equal(t, tob.Expired, s.tob(1).BroadcastAs(old, func(tob.Outcome) {}).Status, "seals forget")
}

// TestOverflow broadcasts more than an epoch holds. The leader orders it without a time-out.
func TestOverflow(t *testing.T) {
	s := settled(t, "generalized=seal-4", 3)
	s.broadcast(2, strings.Split("abcdefghij", "")...)
	s.finish(50 * step)
	s.broadcast(2, strings.Repeat("long", 1<<20))
	s.finish(50 * step)
}

// TestBoundedStorage looks at the log of an acceptor after many epochs.
func TestBoundedStorage(t *testing.T) {
	s := settled(t, "generalized=seal-4", 3)
	for i := range 100 {
		s.broadcast(2, fmt.Sprint("write ", i))
		s.finish(30 * step)
	}
	s.Crash(3)
	records := 0
	const space = 4 // The first one of a season's own.
	s.Host(3).Store.Stored(space, func(uint64, process.Record) bool {
		records++
		return true
	})
	assert.True(t, 0 < records && records <= 5, records)
}

// TestStrangeMessages sends messages that no process would. No part may panic.
func TestStrangeMessages(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	number := func() uint64 { return []uint64{0, 1, 1, 1, 2, math.MaxUint64}[random.IntN(6)] }
	ballot := func() generalized.Ballot {
		k := register.Round{Number: number(), Process: process.ID(number()), Incarnation: 1}
		return generalized.Ballot{
			Epoch: register.Instance(number()), Round: k, Step: number() - 1, Quorum: number(),
		}
	}
	for i := range 90 {
		v := variant(t, recoveries()[i%3])
		s := newStage(t, v, 3, seasons.DefaultOptions())
		s.pass(200 * step)
		for range 20 {
			c := generalized.CommandOf(tob.Broadcast{Sequence: number()})
			some := []generalized.Command{c, c, "short"}[:random.IntN(4)]
			suffix := generalized.Suffix{Ballot: ballot(), From: number() - 1, Commands: some}
			m := []generalized.Message{
				generalized.Read{Ballot: ballot()},
				generalized.Nack{Ballot: ballot()},
				generalized.Promise{Ballot: ballot(), Begun: ballot(), Commands: some},
				generalized.Write{Ballot: ballot(), Commands: some},
				generalized.Offer(suffix), generalized.Vote(suffix),
			}[random.IntN(6)]
			s.Host(3).Net().Send(process.ID(1+random.IntN(2)), retransmit.Packet{From: 1, To: 1, Body: m})
			require.NotPanics(t, func() { s.pass(2 * step) }, "%v", m)
		}
	}
}

// TestStableWithoutTheSeason shows that every variant calls Stable.
func TestStableWithoutTheSeason(t *testing.T) {
	s := settled(t, "paxos", 3)
	s.broadcast(2, "a", "b")
	s.finish(time.Second)
	assert.Equal(t, []string{"a", "b"}, s.stable[3])
}

// TestStepLostInACrash has a centre that crashes before its next step is durable. It rightly goes on in the
// old step, so the judge must not count the lost one.
func TestStepLostInACrash(t *testing.T) {
	v := variant(t, "generalized=centered+quorums=grid2x2+spring+told+two-votes+votes")
	require.Nil(t, sim.Run(sim.DefaultConfig(v, 5), 46, nil).Violation)
}
