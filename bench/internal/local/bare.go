package local

import (
	"bytes"
	"context"
	"encoding/binary"
	"fmt"
	"time"

	"paxon/consensus"
	"paxon/node/memory"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/slots"
)

// bare is the consensus of a variant on segments, without a broadcast, links or timers. Message n is proposed
// in instance n + 1. The first process leads.
type bare struct {
	*memory.Set
	card      *memory.Card
	consensus consensus.Array
	round     register.Round

	// The outcome of the propose in flight.
	done     func(decision register.Value, ok bool, higher register.Round)
	decision register.Value
	lostTo   register.Round
}

func (m *member) openBare() (contender, error) {
	v, err := catalog.ByName(m.Contender.Variant)
	if err != nil {
		return nil, err
	}
	net := mute[register.Message]{self: m.self()}
	set, err := memory.Open(memory.Config{
		Dir: m.Shared, Cluster: name, Content: slots.Content, Processes: net.All(), Process: m.self(),
	})
	if err != nil {
		return nil, err
	}
	b := &bare{
		Set: set, card: memory.NewCard(set, nil),
		round: register.Round{Number: 1, Process: m.self(), Incarnation: 1},
	}
	b.done = func(decision register.Value, _ bool, higher register.Round) {
		b.decision, b.lostTo = decision, higher
	}
	v = slots.Under(v, slots.Config{})
	h := v.Needs(seasons.Host{
		Net: mute[retransmit.Packet]{self: m.self()}, Incarnation: 1, Clock: net, Memory: b.card,
	})
	config := v.RegisterConfig(net.All(), h.Options.Limits)
	b.consensus = v.Consensus(h, v.Registers(h, net, config), config)
	for b.card.Poll() > 0 {
	}
	return b, nil
}

func (*bare) leader() process.ID { return 1 }

func (b *bare) broadcast(ctx context.Context, payloads [][]byte) error {
	l, value := register.Instance(binary.LittleEndian.Uint64(payloads[0])+1), bytes.Clone(payloads[0])
	b.consensus.Forget(l)
	k := b.round
	if b.consensus.Permitted(l) {
		k.Number = 0
	}
	for ; ctx.Err() == nil; k = b.round {
		b.decision, b.lostTo = nil, register.Round{}
		for b.consensus.At(l).Propose(k, value, b.done); b.card.Poll() > 0; {
		}
		if bytes.Equal(b.decision, value) {
			return nil
		}
		if b.lostTo.IsZero() {
			return fmt.Errorf("instance %d has decided %.8x: expected %.8x", l, b.decision, value)
		}
		b.round.Number = b.lostTo.Number + 1
	}
	return ctx.Err()
}

// mute is links that only name the processes, and a clock that stands still.
type mute[M any] struct {
	retransmit.Net[M]
	self process.ID
}

func (m mute[M]) Self() process.ID { return m.self }
func (mute[M]) All() []process.ID  { return []process.ID{1, 2, 3} }

func (mute[M]) After(time.Duration, func()) (cancel func()) { return func() {} }
