package node

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/wire"
)

// FuzzCompositionOfOnesOwn decodes any bytes with the codecs of a composition that adds messages, and data to
// heartbeats. Both kinds of codec must agree, and encode the value to the same bytes. The parts get their
// messages.
func FuzzCompositionOfOnesOwn(f *testing.F) {
	v := partying(f, func(*party) {}, toast{}, reply{})
	var codecs []*wire.Codec
	for _, kind := range []wire.Kind{wire.Vmihailenco, wire.Hashicorp} {
		c, err := wire.New(kind, anys(v.Messages())...)
		require.NoError(f, err)
		codecs = append(codecs, c)
	}
	for _, m := range []process.Message{
		toast{[]process.ID{1, 2}, "cheers"},
		toast{},
		reply{1 << 40},
		omega.Heartbeat{},
		omega.Heartbeat{Fit: true, Extras: []omega.Extra{{Of: "party", Bytes: []byte("p2")}, {}}},
	} {
		b, err := codecs[0].AppendPacket(nil, retransmit.Packet{From: 1, To: 1, Seq: 1, Body: m})
		require.NoError(f, err)
		f.Add(b)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		p, _, err := codecs[0].DecodePacket(b, 0)
		other, _, otherErr := codecs[1].DecodePacket(b, len(b)+1)
		require.Equal(t, p, other)
		require.Equal(t, err, otherErr)
		if err != nil {
			return
		}
		again, err := codecs[0].AppendPacket(nil, p)
		require.NoError(t, err)
		require.Equal(t, b, again)
		receive(*v, p.Body)
	})
}

// receive passes a message to the parts that the composition has added to p1.
func receive(v seasons.Variant, m process.Message) {
	h := v.Needs(seasons.Host{
		Net: fake.NewNet[retransmit.Packet](1, 2), Clock: &fake.Clock{}, Store: nothing{}, Incarnation: 1,
	})
	links := fake.NewLinks(1, 2)
	own := v.BuildOwn(h, retransmit.For[process.Message](links.Links))
	detector := v.Omega(h, fake.NewNet[omega.Heartbeat](1, 2), seasons.DefaultOptions().Omega, omega.Hooks{})
	switch m := m.(type) {
	case spoken:
		own.Receive(2, m)
	case omega.Heartbeat:
		detector.Receive(2, m)
	}
}

// nothing is a Store that keeps nothing.
type nothing struct{}

func (nothing) Put(process.Space, uint64, process.Record, func())       {}
func (nothing) Forget(process.Space, uint64)                            {}
func (nothing) Stored(process.Space, func(uint64, process.Record) bool) {}
