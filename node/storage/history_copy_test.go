package storage

import (
	"math/rand/v2"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestCopyGivesEachBatchInParts(t *testing.T) {
	fs, random := vfs.NewCrashableMem(), rand.NewChaCha8([32]byte{})
	s := openTest(t, fs)
	var want []string
	for _, size := range []int{5, 0, 1, 3*blockBytes + 1, 999, 1000, 1001, 0, blockBytes - headerBytes, 7} {
		batch := make([]byte, size)
		_, _ = random.Read(batch)
		s.History.Append(batch, false)
		want = append(want, string(batch))
	}
	for range 2 { // From the tail, and from the disk.
		for _, size := range []int{61, 1000, 2 * blockBytes} {
			got, offset, p := []string{""}, 0, make([]byte, size)
			for len(got) <= len(want) {
				from := register.Instance(len(got))
				parts, rest, err := s.History.Copy(make([][]byte, 0, 3), p, from, offset)
				require.NoError(t, err)
				require.Contains(t, []int{1, 2, 3}, len(parts))
				for i, part := range parts {
					if got[len(got)-1] += string(part); i < len(parts)-1 || rest == 0 {
						got = append(got, "")
					}
				}
				offset = len(got[len(got)-1])
			}
			require.Equal(t, want, got[:len(want)])
		}
		parts, _, err := s.History.Copy(nil, make([]byte, 9), register.Instance(len(want)+1), 0)
		require.NoError(t, err)
		require.Empty(t, parts)
		require.NoError(t, forceHistory(s.History))
		require.NoError(t, s.Close())
		s = openTest(t, fs)
	}
	require.NoError(t, s.Close())
}
