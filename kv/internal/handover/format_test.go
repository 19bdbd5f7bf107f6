package handover

import (
	"bytes"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// format1 is an answer with one entry, as commit f52f1456 writes it.
const format1 = "LIFETIMES\x01" + "\x01" + "\x00\x00\x00\x00\x00\x00\x00\x02" +
	"\x00\x00\x00\x00\x00\x00\x00\x03" + "\x00\x00\x00\x00\x00\x00\x00\x04" + "\x00\x00\x00\x01k" + "\x00"

func TestFormat(t *testing.T) {
	request1 := "LIFETIMES\x01" + strings.Repeat("\x00", 54)
	all := []kv.Lifetime{{Key: "k", Version: 2, ID: 3, Left: 4}}
	var b bytes.Buffer
	require.NoError(t, writeRequest(&b))
	require.Equal(t, request1, b.String())
	require.NoError(t, readHeader(&b, requestBytes))
	require.Zero(t, b.Len())
	require.NoError(t, writeAnswer(&b, slices.Values(all)))
	require.Equal(t, format1, b.String())
	var read []kv.Lifetime
	require.NoError(t, readAnswer(&b, func(l kv.Lifetime) { read = append(read, l) }))
	require.Equal(t, all, read)

	for n := range len(format1) {
		require.Error(t, readAnswer(strings.NewReader(format1[:n]), func(kv.Lifetime) {}), "cut at %d", n)
	}
	for what, at := range map[string]int{"format": 9, "tag": 10, "time": 27, "length": 35} {
		wrong := []byte(format1)
		wrong[at] = 0xff
		err := readAnswer(bytes.NewReader(wrong), func(kv.Lifetime) { t.Errorf("learned a wrong %s", what) })
		require.ErrorContains(t, err, "expected", what)
	}
}
