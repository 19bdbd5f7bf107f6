package tob_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/register"
	"paxon/tob"
)

func TestUnpack(t *testing.T) {
	var batch register.Value
	all := samples()
	for _, m := range all {
		batch = tob.AppendFrame(batch, m)
	}
	i := 0
	for m := range tob.Unpack(batch) {
		require.Equal(t, all[i], m)
		require.Equal(t, len(m.Payload), cap(m.Payload), "appending to it would write on")
		i++
	}
	require.Len(t, all, i)

	for range tob.Unpack(batch) {
		break
	}
	for range tob.Unpack(nil) {
		t.Fatal("there is nothing in nothing")
	}
	for range tob.Unpack(register.Value{0xc0}) {
		t.Fatal("there is nothing in a no-op")
	}
	require.PanicsWithValue(t, "tob: a batch of 11 bytes is damaged 3 bytes from its end: "+
		"not a message frame: expected an array of 6, 7 or 8", func() {
		for range tob.Unpack(append(tob.AppendFrame(nil, tob.Broadcast{}), "abc"...)) {
			continue
		}
	})
}

func TestDescribe(t *testing.T) {
	for want, b := range map[string]register.Value{
		"[]":             nil,
		"no-op":          {0xc0},
		`["a" "b"]`:      batch(stranger(0), 1, "a", "b"),
		`[⊥]`:            batch(stranger(0), 1, ""),
		`"\xc1"`:         {0xc1},
		`"\xc0\xc0"`:     {0xc0, 0xc0},
		`"\x96\x01\x02"`: {0x96, 1, 2},
	} {
		require.Equal(t, want, tob.Describe(b))
	}
}
