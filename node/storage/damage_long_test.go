//go:build long

package storage

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
)

// One file of a directory is damaged in any way. Then all content is still there, or an error names the
// file. If the error has a remedy, all content is there after that.
func TestDamageToAnyFile(t *testing.T) {
	for _, killed := range []bool{false, true} {
		original, other := used(t, 1, killed), used(t, 2, killed)
		expected, err := everything(copyOf(original))
		require.NoError(t, err)
		outcomes := map[string]int{}
		for _, path := range filesOf(t, original, testDir) {
			whole := contentOf(t, original, path)
			damages := map[string][]byte{"cut to half": whole[:len(whole)/2], "empty": {}, "gone": nil}
			for i := range min(len(whole), 8) {
				flipped := append([]byte{}, whole...)
				at := len(whole) * i / 8
				flipped[at] ^= 1 << i
				damages[fmt.Sprintf("bit %d of byte %d", i, at)] = flipped
			}
			if _, err := other.Stat(path); err == nil {
				damages["of another process"] = contentOf(t, other, path)
			}
			for what, content := range damages {
				fs := copyOf(original)
				if content == nil {
					require.NoError(t, fs.Remove(path))
				} else {
					require.NoError(t, durable.Replace(fs, path, content))
				}
				outcomes[outcome(t, fs, path, expected, path+" "+what)]++
			}
		}
		t.Logf("killed %v: %v", killed, outcomes)
		require.Len(t, outcomes, 3)
	}
}
