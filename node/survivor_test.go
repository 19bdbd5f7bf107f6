package node_test

import (
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// envelopes puts bytes around each written value. It is for a run in which no read finds one.
type envelopes struct {
	register.Array
	before, after []byte
}

type envelope struct {
	register.Register
	of envelopes
}

func (e envelopes) At(l register.Instance) register.Register { return envelope{e.Array.At(l), e} }

func (e envelope) Write(k register.Round, v register.Value, done func(bool, register.Round)) {
	e.Register.Write(k, slices.Concat(e.of.before, v, e.of.after), done)
}

func TestASurvivorEndsAtAVoteThatIsNoBatch(t *testing.T) {
	for name, e := range map[string]envelopes{
		"none":         {},
		"a header":     {before: []byte("zip")},
		"a checksum":   {after: []byte{1, 2, 3, 4}},
		"like an edit": {before: []byte{0x92, 1}},
		"like a no-op": {before: []byte{0xc0}},
	} {
		synctest.Test(t, func(t *testing.T) {
			v := seasons.Paxos()
			v.Name = "envelopes"
			v.Registers = func(
				h seasons.Host, net retransmit.Net[register.Message], c register.Config,
			) register.Array {
				e.Array = seasons.Paxos().Registers(h, net, c)
				return e
			}
			c := nodetest.New(t, nodetest.Config{Processes: 1, Composition: &v})
			c.Broadcast(1, []byte("a"))
			at := c.Broadcast(1, []byte("b"))
			c.PowerFailure(1)
			s, err := node.OpenSurvivor("p1", storage.Options{FS: c.Files(1)})
			require.NoError(t, err)
			defer s.Close()
			next, opaque := s.Decided, s.Decided
			if name == "none" {
				next, opaque = at.Instance+1, 0
			}
			require.Equal(t, next, s.Next, name)
			require.Equal(t, opaque, s.Opaque, name)
		})
	}
}
