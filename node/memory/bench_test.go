//go:build unix

package memory

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/slots"
)

// proposer is the consensus of one process on a segment, without a broadcast and without links.
type proposer struct {
	consensus.Array
	card  *Card
	round register.Round
}

// alone is links that only name the processes, and a clock that never fires.
type alone struct {
	retransmit.Net[register.Message]
	self process.ID
}

func (a alone) Self() process.ID                 { return a.self }
func (alone) All() []process.ID                  { return blockLayout(0).Processes }
func (alone) After(time.Duration, func()) func() { return func() {} }

// packets is the same for a host.
type packets struct {
	process.Net[retransmit.Packet]
	self process.ID
}

func (p packets) Self() process.ID { return p.self }

func proposers(b *testing.B, variant string) (all [2]*proposer) {
	b.Helper()
	l := blockLayout(108 << 20)
	dir := formatted(b, l)
	v, err := catalog.ByName(variant)
	require.NoError(b, err)
	v = slots.Under(v, slots.Config{})
	for i := range all {
		net := alone{self: l.Processes[i]}
		p := &proposer{card: NewCard(open(b, dir, l, net.self), nil)}
		p.round = register.Round{Number: 1, Process: net.self, Incarnation: 1}
		h := v.Needs(seasons.Host{Net: packets{self: net.self}, Incarnation: 1, Clock: net, Memory: p.card})
		c := v.RegisterConfig(l.Processes, h.Options.Limits)
		p.Array, all[i] = v.Consensus(h, v.Registers(h, net, c), c), p
	}
	return all
}

// decide has an instance decided, and forgets it.
//
//nolint:thelper // Helper takes longer than a decision.
func (p *proposer) decide(b *testing.B, l register.Instance, v register.Value) {
	k, decided := p.round, false
	if p.Permitted(l) {
		k.Number = 0
	}
	p.At(l).Propose(k, v, func(_ register.Value, ok bool, _ register.Round) { decided = ok })
	for p.card.Poll() > 0 {
	}
	if !decided {
		b.Fatalf("instance %d is not decided", l)
	}
	p.Forget(l + 1)
}

// BenchmarkDecision times the decisions of 64 bytes of a stable leader, one after the other.
func BenchmarkDecision(b *testing.B) {
	for _, variant := range []string{"summer", "fall+summer", "grant"} {
		b.Run(variant, func(b *testing.B) {
			p, v := proposers(b, variant)[0], make(register.Value, 64)
			b.ReportAllocs()
			for l := register.Instance(1); b.Loop(); l++ {
				p.decide(b, l, v)
			}
		})
	}
}

// BenchmarkNewLeader times the first decision of a leader that must revoke another one.
func BenchmarkNewLeader(b *testing.B) {
	all, v := proposers(b, "grant"), make(register.Value, 64)
	for l := register.Instance(1); b.Loop(); l++ {
		p := all[l%2]
		p.round.Number = uint64(l)
		p.Forget(l)
		p.decide(b, l, v)
	}
}
