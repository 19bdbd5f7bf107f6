package tob_test

import (
	"bytes"
	"errors"
	"math"
	"slices"
	"testing"

	hashicorp "github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/stretchr/testify/require"
	vmihailenco "github.com/vmihailenco/msgpack/v5"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// limitsOfForms are where MessagePack's forms of an integer begin and end.
func limitsOfForms() []uint64 {
	return []uint64{
		0, 1, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x10000, math.MaxUint32, math.MaxUint32 + 1,
		math.MaxUint64,
	}
}

// samples are messages with every form of an integer in every place, and of a payload.
func samples() []tob.Broadcast {
	var all []tob.Broadcast
	for _, v := range limitsOfForms() {
		all = append(all,
			tob.Broadcast{Client: tob.Client{Process: process.ID(min(v, math.MaxUint32))}},
			tob.Broadcast{Client: tob.Client{Incarnation: process.Incarnation(v)}},
			tob.Broadcast{Client: tob.Client{Number: v}},
			tob.Broadcast{Client: tob.Client{Born: register.Instance(v)}},
			tob.Broadcast{Sequence: v})
	}
	for _, size := range []int{1, 0xff, 0x100, 0xffff, 0x10000, 100_000} {
		all = append(all, tob.Broadcast{
			Client: tob.Client{1, 2, 3, 4}, Sequence: 5, Payload: bytes.Repeat([]byte{0xc1}, size),
		})
	}
	for i := range all {
		if all[i].Payload == nil {
			all[i].Payload = []byte{}
		}
	}
	return all
}

func TestFramesRoundTrip(t *testing.T) {
	for _, m := range samples() {
		frame := tob.AppendFrame([]byte("before"), m)
		require.Equal(t, "before", string(frame[:6]))
		frame = frame[6:]
		got, n, err := tob.ParseFrame(append(slices.Clone(frame), "after"...))
		require.NoError(t, err)
		require.Equal(t, len(frame), n)
		require.Equal(t, m, got)
		require.Equal(t, len(got.Payload), cap(got.Payload), "appending to it would write on")
	}
}

// numbers is what a frame holds besides the payload.
func numbers(m tob.Broadcast) []uint64 {
	return []uint64{
		uint64(m.Client.Process), uint64(m.Client.Incarnation), m.Client.Number,
		uint64(m.Client.Born), m.Sequence,
	}
}

func TestFramesAreMessagePackToVmihailenco(t *testing.T) {
	for _, m := range samples() {
		d := vmihailenco.NewDecoder(bytes.NewReader(tob.AppendFrame(nil, m)))
		length, err := d.DecodeArrayLen()
		require.NoError(t, err)
		require.Equal(t, 6, length)
		for _, want := range numbers(m) {
			v, err := d.DecodeUint64()
			require.NoError(t, err)
			require.Equal(t, want, v)
		}
		payload, err := d.DecodeBytes()
		require.NoError(t, err)
		require.True(t, bytes.Equal(m.Payload, payload))
		_, err = d.DecodeInterface()
		require.Error(t, err, "the frame goes on")
	}
}

func TestFramesAreMessagePackToHashicorp(t *testing.T) {
	for _, m := range samples() {
		var f struct {
			_struct bool `codec:",toarray"`

			Process, Incarnation, Number, Born, Sequence uint64

			Payload []byte
		}
		d := hashicorp.NewDecoderBytes(tob.AppendFrame(nil, m), &hashicorp.MsgpackHandle{})
		require.NoError(t, d.Decode(&f))
		require.Equal(t, numbers(m), []uint64{f.Process, f.Incarnation, f.Number, f.Born, f.Sequence})
		require.True(t, bytes.Equal(m.Payload, f.Payload))
		require.Equal(t, len(tob.AppendFrame(nil, m)), d.NumBytesRead())
	}
}

func TestRunsAreMessagePackToHashicorp(t *testing.T) {
	var f struct {
		_struct bool `codec:",toarray"`

		Process, Incarnation, Number, Born, Sequence, Count uint64

		Payloads []byte
	}
	frame := tob.AppendRun(nil, tob.Client{1, 2, 3, 4}, 5, [][]byte{[]byte("a"), []byte("bc")})
	d := hashicorp.NewDecoderBytes(frame, &hashicorp.MsgpackHandle{})
	require.NoError(t, d.Decode(&f))
	require.Equal(t, []uint64{1, 2, 3, 4, 5, 2},
		[]uint64{f.Process, f.Incarnation, f.Number, f.Born, f.Sequence, f.Count})
	var payloads [][]byte
	for d = hashicorp.NewDecoderBytes(f.Payloads, &hashicorp.MsgpackHandle{}); len(payloads) < 2; {
		var p []byte
		require.NoError(t, d.Decode(&p))
		payloads = append(payloads, p)
	}
	require.Equal(t, [][]byte{[]byte("a"), []byte("bc")}, payloads)
	require.Equal(t, len(f.Payloads), d.NumBytesRead())
}

func TestParseFrameSaysWhatIsWrong(t *testing.T) {
	whole := tob.AppendFrame(nil, tob.Broadcast{
		Client: tob.Client{1, 0x80, 0x100, 0x10000}, Sequence: math.MaxUint64, Payload: []byte("ab"),
	})
	for n := range whole {
		_, _, err := tob.ParseFrame(whole[:n])
		var frame *tob.FrameError
		require.ErrorAs(t, err, &frame, "the first %d bytes", n)
	}
	for want, b := range map[string][]byte{
		"an array of 6, 7 or 8":                {0x95, 1, 1, 1, 1, 1},
		"an unsigned integer":                  {0x96, 1, 1, 0xff, 1, 1, 0xc4, 0},
		"a process of at most 32 bits":         {0x96, 0xcf, 0, 0, 0, 1, 0, 0, 0, 0, 1, 1, 1, 1, 0xc4, 0},
		"a payload that ends within the frame": {0x96, 1, 1, 1, 1, 1, 0xc4, 2, 'a'},
	} {
		_, _, err := tob.ParseFrame(b)
		require.EqualError(t, err, "not a message frame: expected "+want)
	}
	for _, header := range [][]byte{{0xa0}, {0xc5, 0}, {0xc6, 0, 0, 0}, {0xc6, 0xff, 0xff, 0xff, 0xff}} {
		_, _, err := tob.ParseFrame(append([]byte{0x96, 1, 1, 1, 1, 1}, header...))
		require.EqualError(t, err, "not a message frame: expected a payload that ends within the frame")
	}
}

// Where a frame ends within its numbers, the payload is what is missing after the last whole one.
func TestParseFrameOfNumbersAlone(t *testing.T) {
	for _, v := range limitsOfForms() {
		frame := tob.AppendFrame(nil, tob.Broadcast{Sequence: v})
		_, _, err := tob.ParseFrame(frame[:len(frame)-2])
		require.EqualError(t, err, "not a message frame: expected a payload that ends within the frame",
			"sequence %d", v)
		_, _, err = tob.ParseFrame(frame[:len(frame)-3])
		require.EqualError(t, err, "not a message frame: expected an unsigned integer", "sequence %d", v)
	}
}

// A frame with a payload of nothing may end the batch, in every form of its length.
func TestParseFrameOfNoPayload(t *testing.T) {
	for _, header := range [][]byte{{0xc4, 0}, {0xc5, 0, 0}, {0xc6, 0, 0, 0, 0}} {
		frame := append([]byte{0x96, 1, 2, 3, 4, 5}, header...)
		m, n, err := tob.ParseFrame(frame)
		require.NoError(t, err)
		require.Equal(t, len(frame), n)
		require.Equal(t, tob.Broadcast{
			Client: tob.Client{1, 2, 3, 4}, Sequence: 5, Payload: []byte{},
		}, m)
	}
}

// Every integer and every length has the shortest form there is for it.
func TestFramesAreShort(t *testing.T) {
	shortest := len(tob.AppendFrame(nil, tob.Broadcast{}))
	require.Equal(t, 1+5+2, shortest)
	for i, more := range []int{0, 0, 0, 1, 1, 2, 2, 4, 4, 8, 8} {
		v := limitsOfForms()[i]
		require.Len(t, tob.AppendFrame(nil, tob.Broadcast{Sequence: v}), shortest+more, "sequence %d", v)
	}
	for size, more := range map[int]int{0xff: 0, 0x100: 1, 0xffff: 1, 0x10000: 3} {
		require.Len(t, tob.AppendFrame(nil, tob.Broadcast{Payload: make([]byte, size)}),
			shortest+size+more, "a payload of %d bytes", size)
	}
}

func FuzzParseFrame(f *testing.F) {
	for _, m := range samples() {
		f.Add(tob.AppendFrame(nil, m))
	}
	f.Add([]byte{0x96, 1, 1, 1, 1, 1, 0xc6, 0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		m, n, err := tob.ParseFrame(b)
		if err != nil {
			var frame *tob.FrameError
			require.True(t, errors.As(err, &frame))
			require.Zero(t, n)
			return
		}
		require.LessOrEqual(t, n, len(b))
		require.Positive(t, n)
		again, _, err := tob.ParseFrame(tob.AppendFrame(nil, m))
		require.NoError(t, err)
		require.Equal(t, m, again)
	})
}
