package link

import (
	"bytes"
	"math"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/retransmit"
	"paxon/wire"
)

// written is a packet with a WRITE of a value of some bytes.
func written(seq uint64, size int) retransmit.Packet {
	return retransmit.Packet{From: 1, Seq: seq, Body: register.Write{
		Instance: register.Instance(seq), Value: bytes.Repeat([]byte{byte(seq)}, size),
	}}
}

// Frames leave the queue in order, with values that were copied and values that were not, wherever a write
// ends.
func TestQueueKeepsOrder(t *testing.T) {
	c := newCodec(t)
	var packets []retransmit.Packet
	for i, size := range []int{1, apartBytes, 10, 3 * apartBytes, apartBytes - 1, 2 * apartBytes} {
		packets = append(packets, written(uint64(i+1), size))
	}
	whole := frames(t, c, packets...)
	for n := 0; n <= len(whole); n += 97 {
		var q queue
		for _, p := range packets {
			_, err := q.add(c, p, math.MaxInt, math.MaxInt)
			require.NoError(t, err)
		}
		rest := after(q.iovecs(nil), n)
		require.Equal(t, whole[n:], bytes.Join(rest, []byte{}))
	}
	got, size, err := readAll(newFrameReader(bytes.NewReader(whole), c, 1<<20))
	require.Error(t, err)
	require.Equal(t, len(whole), size)
	require.Equal(t, packets, got)
}

// Values that share the reader's buffers are intact after many more frames were read.
func TestValuesStay(t *testing.T) {
	c := newCodec(t)
	var packets []retransmit.Packet
	for i := range uint64(200) {
		packets = append(packets, written(i+1, int(i*i)))
	}
	whole := frames(t, c, packets...)
	got, _, err := readAll(newFrameReader(bytes.NewReader(whole), c, 1<<20))
	require.Error(t, err)
	require.Len(t, got, len(packets))
	for i, p := range got {
		require.Equal(t, len(packets[i].Body.(register.Write).Value),
			len(p.Body.(register.Write).Value))
		require.Equal(t, packets[i].Body.(register.Write).String(), p.Body.(register.Write).String())
		for _, b := range p.Body.(register.Write).Value {
			require.Equal(t, byte(i+1), b)
		}
	}
}

// The queue refuses a packet for which there is no room now, and returns an error for one that is always too
// large.
func TestQueueBounds(t *testing.T) {
	c := newCodec(t)
	var q queue
	full, err := q.add(c, written(1, 5000), math.MaxInt, 4000)
	require.NoError(t, err)
	require.True(t, full)
	_, err = q.add(c, written(1, 5000), 4000, math.MaxInt)
	require.ErrorContains(t, err, "Limits.MaxFrame")
	require.Empty(t, q.iovecs(nil))
}

// A process passes on the values of a season's own message from the buffer that it has read them into.
func TestOwnMessageIsPassedOnWithoutACopy(t *testing.T) {
	type pass struct {
		Route  []uint32
		Writes []register.Write
	}
	c, err := wire.New(wire.Vmihailenco, pass{})
	require.NoError(t, err)
	first, second := bytes.Repeat([]byte{1}, apartBytes), bytes.Repeat([]byte{2}, 2*apartBytes)
	whole := frames(t, c, retransmit.Packet{
		Body: pass{[]uint32{3, 4}, []register.Write{{Value: first}, {Value: []byte{3}}, {Value: second}}},
	})
	r := newFrameReader(bytes.NewReader(whole), c, 1<<20)
	got, _, err := r.next()
	require.NoError(t, err)
	require.True(t, r.shared, "the buffer is not used again")

	var q queue
	full, err := q.add(c, got[0], math.MaxInt, len(whole)-1)
	require.NoError(t, err)
	require.True(t, full, "both values count")
	full, err = q.add(c, got[0], len(whole), len(whole))
	require.NoError(t, err)
	require.False(t, full)
	out := q.iovecs(nil)
	require.Equal(t, whole, bytes.Join(out, nil))
	require.Same(t, &r.buf[bytes.Index(whole, first)], &out[1][0])
	require.Same(t, &r.buf[bytes.Index(whole, second)], &out[3][0])
}
