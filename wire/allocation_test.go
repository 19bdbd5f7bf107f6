//go:build !race

package wire

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// In the steady state of a link the buffer has grown, and Append allocates nothing. The test does not run
// with the race detector, which empties pools at random.
func TestAppendDoesNotAllocate(t *testing.T) {
	for _, kind := range kinds() {
		c := newCodec(t, kind)
		buffer := make([]byte, 0, 1<<16)
		for _, message := range []any{
			nested{Instance: 1 << 40, Value: make([]byte, 256)},
			omega.Heartbeat{Epochs: []process.Incarnation{1, 2}, Hears: []process.ID{1, 2}},
		} {
			perRun := testing.AllocsPerRun(1000, func() {
				if _, err := c.Append(buffer, message); err != nil {
					t.Fatal(err)
				}
			})
			require.Zero(t, perRun, "%s %T", kind, message)
		}
	}
}

// Decode allocates the message, and its bytes if they are copied.
func TestDecodeAllocatesWhatComes(t *testing.T) {
	c, err := New(Vmihailenco, register.Write{}, register.AckWrite{}, tob.Decision{}, tob.Forward{})
	require.NoError(t, err)
	value := make([]byte, 256)
	for body, most := range map[*retransmit.Packet]float64{
		{}:                                   0,
		{Body: register.Write{Value: value}}: 2,
		{Body: register.AckWrite{}}:          1,
		{Body: tob.Decision{}}:               1,
		{Body: tob.Forward{Frames: value}}:   2,
	} {
		b, err := c.AppendPacket(nil, *body)
		require.NoError(t, err)
		require.LessOrEqual(t, testing.AllocsPerRun(1000, func() {
			if _, _, err := c.DecodePacket(b, math.MaxInt); err != nil {
				t.Fatal(err)
			}
		}), most, "%T", body.Body)
	}
}

// A season's own message costs no allocation on its way out, and none for its value on its way in.
func TestOwnMessageAllocatesNoValue(t *testing.T) {
	for _, kind := range kinds() {
		c, p := newCodec(t, kind), sampleRouted(1<<16)
		buffer, pieces := make([]byte, 0, 256), make([]Piece, 0, 1)
		require.Zero(t, testing.AllocsPerRun(1000, func() {
			if _, _, err := c.AppendPacketPieces(buffer, pieces, p, 1024); err != nil {
				t.Fatal(err)
			}
		}), kind)
		b := inPieces(t, c, p, 1024)
		require.LessOrEqual(t, testing.AllocsPerRun(1000, func() {
			if _, _, err := c.DecodePacket(b, 1024); err != nil {
				t.Fatal(err)
			}
		}), 2.0, "%s: the message and its route", kind)
	}
}
