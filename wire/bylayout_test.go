package wire

import (
	"bytes"
	"fmt"
	"math"
	"math/rand"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
)

// inPieces encodes a packet without its long values, and puts them in.
func inPieces(tb testing.TB, c *Codec, p retransmit.Packet, apart int) (whole []byte) {
	tb.Helper()
	b, pieces, err := c.AppendPacketPieces(nil, nil, p, apart)
	require.NoError(tb, err)
	from := 0
	for _, piece := range pieces {
		require.GreaterOrEqual(tb, len(piece.Value), apart)
		whole, from = append(append(whole, b[from:piece.At]...), piece.Value...), piece.At
	}
	return append(whole, b[from:]...)
}

func sampleRouted(n int) retransmit.Packet {
	return retransmit.Packet{From: 3, To: 4, Body: routed{Route: []process.ID{3, 4, 5}, Write: register.Write{
		Instance: 1_000_000, Round: register.Round{Number: 12, Process: 2, Incarnation: 3},
		Value: bytes.Repeat([]byte{7}, n),
	}}}
}

// byLayoutAsTheLibraries compares with AppendPacket, which uses a library, as released builds do.
func byLayoutAsTheLibraries(t *testing.T, c *Codec, p retransmit.Packet) {
	t.Helper()
	want, err := c.AppendPacket(nil, p)
	require.NoError(t, err)
	for _, long := range []int{0, 32} {
		require.True(t, bytes.Equal(want, inPieces(t, c, p, long)), "%T", p.Body)
		got, _, err := c.DecodePacket(want, long)
		require.NoError(t, err)
		require.Equal(t, p, got)
	}
}

func TestRandomByLayout(t *testing.T) {
	r := rand.New(rand.NewSource(7))
	for _, kind := range kinds() {
		c := newCodec(t, kind)
		for range 100 {
			byLayoutAsTheLibraries(t, c, randomPacket(t, r))
		}
	}
}

func TestEdgesByLayout(t *testing.T) {
	type edges struct {
		Numbers []int64
		Lists   [][][]byte
		Nothing []empty
	}
	e := edges{Lists: [][][]byte{nil, {}, {nil, {}, {1}}}, Nothing: []empty{{}, {}}}
	for bits := range 64 {
		n := int64(-1) << bits
		e.Numbers = append(e.Numbers, n-1, n, n+1, -n-1, -n)
	}
	for _, kind := range kinds() {
		c, err := New(kind, Added{FirstAdded, edges{}})
		require.NoError(t, err)
		for _, body := range []edges{e, {}, {Nothing: []empty{}}} {
			byLayoutAsTheLibraries(t, c, retransmit.Packet{Body: body})
		}
	}
}

// A slice of a named byte type is a bin with either library, in a record too.
func TestNamedBytes(t *testing.T) {
	type flag uint8
	type flagged struct{ Lists [][]flag }
	v := flagged{[][]flag{{1, 200}, {}, nil}}
	for _, kind := range kinds() {
		c, err := New(kind, v)
		require.NoError(t, err)
		b, err := c.Append(nil, v)
		require.NoError(t, err)
		require.Equal(t, []byte{0x92, 0, 0x91, 0x93, formBin8, 2, 1, 200, formBin8, 0, formNil}, b, kind)
		got, err := c.Decode(b)
		require.NoError(t, err)
		require.Equal(t, v, got, kind)
		byLayoutAsTheLibraries(t, c, retransmit.Packet{Body: v})
	}
}

func TestOwnMessageSharesLongValues(t *testing.T) {
	const n = 100
	c, p := newCodec(t, Vmihailenco), sampleRouted(n)
	value := p.Body.(routed).Write.Value
	_, pieces, err := c.AppendPacketPieces(nil, nil, p, n)
	require.NoError(t, err)
	require.Same(t, &value[0], &pieces[0].Value[0])
	b := inPieces(t, c, p, n+1)
	for _, test := range []struct {
		codec  *Codec
		share  int
		shares bool
	}{{c, n, true}, {c, n + 1, false}, {c.Bounded(1 << 20), n, false}} {
		got, shared, err := test.codec.DecodePacket(b, test.share)
		require.NoError(t, err)
		require.Equal(t, p, got)
		require.Equal(t, test.shares, shared)
		kept := got.Body.(routed).Write.Value
		require.Equal(t, test.shares, &kept[0] == &b[bytes.Index(b, value)])
		require.Equal(t, n, cap(kept), "an append must not write into the input")
	}
	dst, same, err := c.AppendPacketPieces([]byte("x"), pieces, retransmit.Packet{Body: 7}, 0)
	require.Error(t, err)
	require.Equal(t, "x", string(dst))
	require.Equal(t, pieces, same)
}

// BenchmarkPassOn decodes a season's own message and encodes it again, as a relay does.
func BenchmarkPassOn(b *testing.B) {
	c := newCodec(b, Vmihailenco)
	for _, n := range []int{128, 4 << 10, 256 << 10} {
		in := inPieces(b, c, sampleRouted(n), 0)
		var out []byte
		var pieces []Piece
		b.Run(fmt.Sprintf("library/%d", n), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				p, _, _ := c.DecodePacket(in, math.MaxInt)
				out, _ = c.AppendPacket(out[:0], p)
			}
			require.Equal(b, in, out)
		})
		b.Run(fmt.Sprintf("layout/%d", n), func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				p, _, _ := c.DecodePacket(in, 1<<10)
				out, pieces, _ = c.AppendPacketPieces(out[:0], pieces[:0], p, 2<<10)
			}
		})
	}
}
