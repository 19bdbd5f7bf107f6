package memory

// The script node/released/write compiles this file in a clone of a release, and packs $INTO.

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWriteSegments(t *testing.T) {
	dir := formatted(t, layout())
	for number := 1; number <= layout().Segments; number++ {
		s, err := openSegment(segmentPath(dir, number))
		require.NoError(t, err)
		s.header.Boot = "" // So the segments open on any machine.
		require.NoError(t, unmap(s.mapped))
		require.NoError(t, writeEmpty(s.path, s.header))
	}
	set := open(t, dir, layout(), 5)
	set.Enter(5)
	require.True(t, set.Claim("the first backup"))
	require.NoError(t, os.CopyFS(os.Getenv("INTO"), os.DirFS(dir)))
}
