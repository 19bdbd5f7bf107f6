//go:build long

package host_test

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/kv/host"
	"paxon/node"
	"paxon/node/storage"
)

// Each engine restores the backup of another one, and that of its own directory.
func TestBackupAndRestore(t *testing.T) {
	engines := []string{host.DefaultEngine, host.OrderedEngine, "generalized"}
	for i, engine := range engines {
		t.Run(engine, func(t *testing.T) {
			config := founders(t, "old", engine, 1)[0]
			p, client := serve(t, config)
			versioned := fillStore(t, client)
			left := client.PTTL(t.Context(), "session").Val()
			var live bytes.Buffer
			s, err := p.Backup(t.Context(), &live)
			require.NoError(t, err)
			require.Equal(t, engine == host.OrderedEngine, s.Snapshot)
			require.True(t, s.Snapshot || s.Entries > plainKeys+100, "the large set has parts")
			ttl := restoreStore(t, s, live.Bytes(), engines[(i+1)%len(engines)], versioned)
			require.Positive(t, ttl)
			require.LessOrEqual(t, ttl, left+time.Millisecond)

			require.NoError(t, p.Close())
			survivor, err := node.OpenSurvivor(config.Dir, storage.Options{})
			require.NoError(t, err)
			var salvaged bytes.Buffer
			s, err = host.Salvage(t.Context(), survivor, &salvaged)
			require.NoError(t, err)
			require.NoError(t, survivor.Close())
			require.Positive(t, restoreStore(t, s, salvaged.Bytes(), engine, versioned))
		})
	}
}
