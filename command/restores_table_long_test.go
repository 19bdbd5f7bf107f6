//go:build long

package command_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/client"
)

func TestEachBackupRestoresOrIsRefused(t *testing.T) {
	cells := readTable(t)
	for row, start := range programs {
		for column, take := range ways {
			name := row + "/" + column
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				require.Contains(t, cells, name)
				old, file := start(t), filepath.Join(t.TempDir(), "backup")
				old.fill()
				err := take(t, old, file)
				if cell := cells[name]; cell != "yes" {
					require.ErrorContains(t, err, refusals[cell])
					require.False(t, client.Retryable(err), "a client would retry: %v", err)
					require.NoFileExists(t, file)
					return
				}
				require.NoError(t, err)
				restored := old.restore(file)
				restored.join()
				restored.compare()
			})
		}
	}
}
