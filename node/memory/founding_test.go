//go:build unix

package memory

import (
	"encoding/binary"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/released"
)

func TestTheWordsOfAFounding(t *testing.T) {
	dir := formatted(t, layout())
	first := open(t, dir, layout(), 5)
	require.False(t, first.Entered(5))
	first.Enter(5)
	require.True(t, first.Claim("a"))

	file, err := os.ReadFile(segmentPath(dir, 3))
	require.NoError(t, err)
	require.Equal(t, uint64(0xaf63dc4c8601ec8d), binary.NativeEndian.Uint64(file[4040:]), "FNV-1a, made odd")
	require.EqualValues(t, 0b100, binary.NativeEndian.Uint64(file[4048:]), "p5 is the third process")

	require.NoError(t, os.Remove(segmentPath(dir, 1)))
	second := open(t, dir, layout(), 1)
	require.True(t, second.Entered(5))
	require.False(t, second.Entered(1))
	require.False(t, second.Claim("b"))
	require.True(t, second.Claim("a"))
}

func TestAReleasedFoundingHolds(t *testing.T) {
	set := open(t, released.Unpack(t, "segments"), layout(), 1)
	require.True(t, set.Entered(5))
	require.False(t, set.Entered(1))
	require.False(t, set.Claim("another backup"))
	require.True(t, set.Claim("the first backup"))
}
