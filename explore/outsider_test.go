package explore_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// probe is a message of a round.
type probe struct{ Round uint64 }

func (m probe) Bound() (register.Instance, uint64) { return 0, m.Round }

// prober is a part whose turns a test decides.
type prober struct {
	net      retransmit.Net[probe]
	suspects func(p process.ID) bool
	random   process.Rand
	heard    uint64 // The highest round.
	turn     func(p *prober)
}

func (p *prober) Receive(_ process.ID, m probe) bool {
	p.heard = max(p.heard, m.Round)
	return true
}

func (*prober) Restarted(process.ID) {}
func (p *prober) Turn()              { p.turn(p) }

func probing(turn func(p *prober)) seasons.Variant {
	v := seasons.Paxos()
	v.Own = []seasons.Own{seasons.OwnPart[probe]{
		Name: "probing", Messages: []probe{{}},
		New: func(h seasons.Host, net retransmit.Net[probe]) seasons.Receiver[probe] {
			return &prober{net: net, suspects: h.Suspects, random: h.Rand, turn: turn}
		},
	}}
	return v
}

// idle are the models of a variant in which no process has a call.
func idle(v seasons.Variant) (all []explore.Config) {
	b := explore.Bounds{Processes: 3, Instances: 1}
	for _, m := range []explore.Model{
		explore.Broadcast(v, explore.BroadcastBounds{Processes: 3, Rounds: 2, Instances: 1}),
		explore.Registers(v, b), explore.Consensus(v, b),
	} {
		m.Sometimes, m.Symmetric = nil, nil
		all = append(all, explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 1})
	}
	return all
}

// A suspicion is a choice only where a part asks, and at most as often as the model allows.
func TestSuspicionsAreChoices(t *testing.T) {
	for _, c := range idle(probing(func(*prober) {})) {
		require.EqualValues(t, 1, search(t, c).States)
	}
	for _, c := range idle(probing(func(p *prober) {
		if p.net.Self() == 2 && p.suspects(1) && p.suspects(3) {
			panic("alone")
		}
	})) {
		r := search(t, c)
		require.Nil(t, r.Violation)
		require.EqualValues(t, 2, r.States)

		c.Model.Suspicions = 2
		r = search(t, c)
		require.Equal(t, []string{"p2 suspects p1", "p2 suspects p3"}, r.Schedule)
		again, err := explore.Replay(c, r.Schedule, nil)
		require.NoError(t, err)
		require.Equal(t, r.Violation.Detail, again.Detail)
	}
}

func TestDrawsAreRefused(t *testing.T) {
	for _, always := range []bool{true, false} {
		c := idle(probing(func(p *prober) {
			if always || p.suspects(1) {
				p.random.IntN(2)
			}
		}))[0]
		_, err := explore.Run(t.Context(), c)
		require.ErrorAs(t, err, new(*explore.UnsearchableError))
		require.ErrorContains(t, err, "draws from Host.Rand")
		_, err = explore.Replay(c, []string{"p2 suspects p1"}, nil)
		require.ErrorContains(t, err, "draws from Host.Rand")
	}
}

// Two processes outbid each other for ever.
func TestOwnMessagesHaveBounds(t *testing.T) {
	c := idle(probing(func(p *prober) {
		if self := p.net.Self(); self < 3 {
			p.net.Send(3-self, probe{p.heard + 1})
		}
	}))[0]
	c.States = 1000
	r := search(t, c)
	require.Empty(t, r.Cut)
	require.EqualValues(t, 9, r.States)
}

// skipper is a sequencer that skips the first instance at p2, although the leader may use it.
type skipper struct{ tob.Leading }

func (s skipper) Turn(log tob.Log) {
	if log.Self() == 2 && log.State(1) == tob.Vacant {
		log.Learn(1, tob.Noop())
	}
	s.Leading.Turn(log)
}

func TestLearnIsADecision(t *testing.T) {
	v := seasons.Paxos()
	regular := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		parts.Sequencer = skipper{}
		return regular(h, parts)
	}
	falls := func() string {
		c := explore.Config{Model: explore.Broadcast(v, one(0)), Reductions: explore.AllReductions()}
		return search(t, c).Violation.Property
	}
	require.Equal(t, sim.ConsensusValidity, falls())
	v.Relaxes = []seasons.Relaxation{seasons.NoopIsValid}
	require.Equal(t, sim.ConsensusAgreement, falls())
}

// early is a part that rejects the message of round 1 until that of round 2 has come.
type early struct {
	net             retransmit.Net[probe]
	stubborn        bool
	started, opened bool
}

func (e *early) Receive(_ process.ID, m probe) bool {
	if e.opened && m.Round == 1 {
		panic("it came again")
	}
	e.opened = m.Round == 2
	return e.opened
}

func (*early) Restarted(process.ID) {}

func (e *early) Turn() {
	if e.started || e.net.Self() != 1 {
		return
	}
	if e.started = true; e.stubborn {
		e.net.SSend(1, probe{1})
	} else {
		e.net.Send(1, probe{1})
	}
	e.net.Send(1, probe{2})
}

func TestRejectedMessageToItselfComesAgainIfItWasSSent(t *testing.T) {
	for _, stubborn := range []bool{false, true} {
		v := seasons.Paxos()
		v.Own = []seasons.Own{seasons.OwnPart[probe]{
			Name: "early", Messages: []probe{{}}, Waiting: 1,
			New: func(_ seasons.Host, net retransmit.Net[probe]) seasons.Receiver[probe] {
				return &early{net: net, stubborn: stubborn}
			},
		}}
		c := idle(v)[0]
		r := search(t, c)
		if !stubborn {
			require.Nil(t, r.Violation)
			continue
		}
		require.NotNil(t, r.Violation)
		again, err := explore.Replay(c, r.Schedule, nil)
		require.NoError(t, err)
		require.Contains(t, again.Detail, "it came again")
	}
}

// R1 does not hold for shared rounds, so an answer to the first use of a round may count for the second.
func TestSharedRoundsKeepLateAnswers(t *testing.T) {
	v := seasons.Paxos()
	v.Relaxes = []seasons.Relaxation{seasons.SharedRounds}
	m := explore.Registers(v, explore.Bounds{Processes: 2, Rounds: []int{1}, Instances: 1})
	c := explore.Config{Model: m, Reductions: explore.AllReductions()}
	once := search(t, c)
	require.Nil(t, once.Violation)
	require.Empty(t, once.Heeded)

	m.Calls[0] = append(m.Calls[0], explore.Call{Name: "read in the round again", Do: m.Calls[0][0].Do})
	c.States = 1000
	require.NotEmpty(t, search(t, c).Heeded)
}
