//go:build long

package disks_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/disks"
)

// Any damage to the disk.json of one of three disks lets a process go on with the others. The report names
// the file. With the line that it gives, the disk is in use again.
func TestADamagedIdentityStopsNobody(t *testing.T) {
	for _, checksummed := range []bool{true, false} {
		paths := format(t, 3)
		for _, path := range paths {
			if !checksummed {
				unsummed(t, filepath.Join(path, "disk.json"))
			}
		}
		path := filepath.Join(paths[0], "disk.json")
		whole, err := os.ReadFile(path)
		require.NoError(t, err)
		damages := [][]byte{nil, []byte("{"), whole[:len(whole)/2]}
		for bit := range len(whole) * 8 {
			if text := slices.Clone(whole); bit%7 == 0 {
				text[bit/8] ^= 1 << (bit % 8)
				damages = append(damages, text)
			}
		}
		for _, text := range damages {
			require.NoError(t, os.WriteFile(path, text, 0o600))
			e, shut := open(t, 1, paths)
			e.write(1, 1, "a")
			e.write(2, 1, "a")
			require.Empty(t, e.reports)
			e.Write(0, 1, "a", func() {})
			if strings.TrimSpace(string(text)) == strings.TrimSpace(string(whole)) {
				(<-e.calls)()
				shut()
				continue
			}
			failed := <-e.reports
			require.Zero(t, failed.disk)
			require.ErrorContains(t, failed.err, paths[0], "%s", text)
			if corrupt, ok := errors.AsType[*disks.CorruptError](failed.err); ok {
				require.Equal(t, path, corrupt.File)
				_, line, found := strings.Cut(corrupt.Remedy, "into the file: ")
				require.True(t, found)
				require.NoError(t, os.WriteFile(path, []byte(line), 0o600))
			} else {
				require.False(t, checksummed, "%s", text)
				require.NoError(t, os.WriteFile(path, whole, 0o600))
			}
			(<-e.calls)()
			shut()
		}
	}
}
