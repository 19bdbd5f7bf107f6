package frame_test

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
	"paxon/tob/frame"
)

// limitsOfForms are where MessagePack's forms of an integer begin and end.
func limitsOfForms() []uint64 {
	return []uint64{
		0, 1, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x10000, math.MaxUint32, math.MaxUint32 + 1,
		math.MaxUint64,
	}
}

// samples are messages with every form of an integer in every place, and of a payload.
func samples() []frame.Broadcast {
	var all []frame.Broadcast
	for _, v := range limitsOfForms() {
		all = append(all,
			frame.Broadcast{Client: frame.Client{Process: process.ID(min(v, math.MaxUint32))}},
			frame.Broadcast{Client: frame.Client{Incarnation: process.Incarnation(v)}},
			frame.Broadcast{Client: frame.Client{Number: v}},
			frame.Broadcast{Client: frame.Client{Born: register.Instance(v)}},
			frame.Broadcast{Sequence: v})
	}
	for _, size := range []int{1, 0xff, 0x100, 0xffff, 0x10000, 100_000} {
		all = append(all, frame.Broadcast{
			Client: frame.Client{1, 2, 3, 4}, Sequence: 5, Payload: bytes.Repeat([]byte{0xc1}, size),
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
		encoded := frame.AppendFrame([]byte("before"), m)
		require.Equal(t, "before", string(encoded[:6]))
		encoded = encoded[6:]
		got, n, err := frame.ParseFrame(append(slices.Clone(encoded), "after"...))
		require.NoError(t, err)
		require.Equal(t, len(encoded), n)
		require.Equal(t, m, got)
		require.Equal(t, len(got.Payload), cap(got.Payload), "appending to it would write on")
	}
}

// numbers is what a frame holds besides the payload.
func numbers(m frame.Broadcast) []uint64 {
	return []uint64{
		uint64(m.Client.Process), uint64(m.Client.Incarnation), m.Client.Number,
		uint64(m.Client.Born), m.Sequence,
	}
}

func TestFramesAreMessagePackToVmihailenco(t *testing.T) {
	for _, m := range samples() {
		d := vmihailenco.NewDecoder(bytes.NewReader(frame.AppendFrame(nil, m)))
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
		d := hashicorp.NewDecoderBytes(frame.AppendFrame(nil, m), &hashicorp.MsgpackHandle{})
		require.NoError(t, d.Decode(&f))
		require.Equal(t, numbers(m), []uint64{f.Process, f.Incarnation, f.Number, f.Born, f.Sequence})
		require.True(t, bytes.Equal(m.Payload, f.Payload))
		require.Equal(t, len(frame.AppendFrame(nil, m)), d.NumBytesRead())
	}
}

func TestRunsAreMessagePackToHashicorp(t *testing.T) {
	var f struct {
		_struct bool `codec:",toarray"`

		Process, Incarnation, Number, Born, Sequence, Count uint64

		Payloads []byte
	}
	encoded := frame.AppendRun(nil, frame.Client{1, 2, 3, 4}, 5, [][]byte{[]byte("a"), []byte("bc")})
	d := hashicorp.NewDecoderBytes(encoded, &hashicorp.MsgpackHandle{})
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
	whole := frame.AppendFrame(nil, frame.Broadcast{
		Client: frame.Client{1, 0x80, 0x100, 0x10000}, Sequence: math.MaxUint64, Payload: []byte("ab"),
	})
	for n := range whole {
		_, _, err := frame.ParseFrame(whole[:n])
		var wrong *frame.FrameError
		require.ErrorAs(t, err, &wrong, "the first %d bytes", n)
	}
	for want, b := range map[string][]byte{
		"an array of 6, 7 or 8":                {0x95, 1, 1, 1, 1, 1},
		"an unsigned integer":                  {0x96, 1, 1, 0xff, 1, 1, 0xc4, 0},
		"a process of at most 32 bits":         {0x96, 0xcf, 0, 0, 0, 1, 0, 0, 0, 0, 1, 1, 1, 1, 0xc4, 0},
		"a payload that ends within the frame": {0x96, 1, 1, 1, 1, 1, 0xc4, 2, 'a'},
	} {
		_, _, err := frame.ParseFrame(b)
		require.EqualError(t, err, "not a message frame: expected "+want)
	}
	for _, header := range [][]byte{{0xa0}, {0xc5, 0}, {0xc6, 0, 0, 0}, {0xc6, 0xff, 0xff, 0xff, 0xff}} {
		_, _, err := frame.ParseFrame(append([]byte{0x96, 1, 1, 1, 1, 1}, header...))
		require.EqualError(t, err, "not a message frame: expected a payload that ends within the frame")
	}
}

// Where a frame ends within its numbers, the payload is what is missing after the last whole one.
func TestParseFrameOfNumbersAlone(t *testing.T) {
	for _, v := range limitsOfForms() {
		encoded := frame.AppendFrame(nil, frame.Broadcast{Sequence: v})
		_, _, err := frame.ParseFrame(encoded[:len(encoded)-2])
		require.EqualError(t, err, "not a message frame: expected a payload that ends within the frame",
			"sequence %d", v)
		_, _, err = frame.ParseFrame(encoded[:len(encoded)-3])
		require.EqualError(t, err, "not a message frame: expected an unsigned integer", "sequence %d", v)
	}
}

// A frame with a payload of nothing may end the batch, in every form of its length.
func TestParseFrameOfNoPayload(t *testing.T) {
	for _, header := range [][]byte{{0xc4, 0}, {0xc5, 0, 0}, {0xc6, 0, 0, 0, 0}} {
		encoded := append([]byte{0x96, 1, 2, 3, 4, 5}, header...)
		m, n, err := frame.ParseFrame(encoded)
		require.NoError(t, err)
		require.Equal(t, len(encoded), n)
		require.Equal(t, frame.Broadcast{
			Client: frame.Client{1, 2, 3, 4}, Sequence: 5, Payload: []byte{},
		}, m)
	}
}

// Every integer and every length has the shortest form there is for it.
func TestFramesAreShort(t *testing.T) {
	shortest := len(frame.AppendFrame(nil, frame.Broadcast{}))
	require.Equal(t, 1+5+2, shortest)
	for i, more := range []int{0, 0, 0, 1, 1, 2, 2, 4, 4, 8, 8} {
		v := limitsOfForms()[i]
		require.Len(t, frame.AppendFrame(nil, frame.Broadcast{Sequence: v}), shortest+more, "sequence %d", v)
	}
	for size, more := range map[int]int{0xff: 0, 0x100: 1, 0xffff: 1, 0x10000: 3} {
		require.Len(t, frame.AppendFrame(nil, frame.Broadcast{Payload: make([]byte, size)}),
			shortest+size+more, "a payload of %d bytes", size)
	}
}

func FuzzParseFrame(f *testing.F) {
	for _, m := range samples() {
		f.Add(frame.AppendFrame(nil, m))
	}
	f.Add([]byte{0x96, 1, 1, 1, 1, 1, 0xc6, 0xff, 0xff, 0xff, 0xff})
	f.Fuzz(func(t *testing.T, b []byte) {
		m, n, err := frame.ParseFrame(b)
		if err != nil {
			var wrong *frame.FrameError
			require.True(t, errors.As(err, &wrong))
			require.Zero(t, n)
			return
		}
		require.LessOrEqual(t, n, len(b))
		require.Positive(t, n)
		again, _, err := frame.ParseFrame(frame.AppendFrame(nil, m))
		require.NoError(t, err)
		require.Equal(t, m, again)
	})
}
