package frame_test

import (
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
