package frame_test

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob/frame"
)

func TestUnpack(t *testing.T) {
	var batch register.Value
	all := samples()
	for _, m := range all {
		batch = frame.AppendFrame(batch, m)
	}
	i := 0
	for m := range frame.Unpack(batch) {
		require.Equal(t, all[i], m)
		require.Equal(t, len(m.Payload), cap(m.Payload), "appending to it would write on")
		i++
	}
	require.Len(t, all, i)

	for range frame.Unpack(batch) {
		break
	}
	for range frame.Unpack(nil) {
		t.Fatal("there is nothing in nothing")
	}
	for range frame.Unpack(register.Value{0xc0}) {
		t.Fatal("there is nothing in a no-op")
	}
	require.PanicsWithValue(t, "tob: a batch of 11 bytes is damaged 3 bytes from its end: "+
		"not a message frame: expected an array of 6, 7 or 8", func() {
		for range frame.Unpack(append(frame.AppendFrame(nil, frame.Broadcast{}), "abc"...)) {
			continue
		}
	})
}

func TestValidBatches(t *testing.T) {
	one := frame.AppendFrame(nil, frame.Broadcast{})
	require.True(t, frame.Valid(one))
	require.True(t, frame.Valid(frame.Noop()))
	require.True(t, frame.Valid(register.Value{0x92}), "a configuration begins with this byte")
	require.False(t, frame.Valid(one[:len(one)-1]))
}

func TestFramesEndAtBytesThatAreNone(t *testing.T) {
	one := frame.AppendFrame(nil, frame.Broadcast{})
	var got [][]byte
	for _, f := range frame.Frames(slices.Concat(one, one, []byte("abc"))) {
		got = append(got, f)
	}
	require.Equal(t, [][]byte{one, one}, got)
}

func TestARunHasAtLeastTwoMessagesAndNoSequenceWraps(t *testing.T) {
	_, err := frame.ParseRun([]byte{0x97, 1, 1, 0, 1, 5, 1, 0xc4, 2, 0xc4, 0})
	require.ErrorContains(t, err, "a number of messages, at least 2")
	_, err = frame.ParseRun(frame.AppendRun(nil, frame.Client{}, math.MaxUint64, [][]byte{nil, nil}))
	require.ErrorContains(t, err, "a number of messages, at least 2")
}
