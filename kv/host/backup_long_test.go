//go:build long

package host_test

import (
	"bytes"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/kv"
	"paxon/kv/host"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/storage"
)

// recordedLifetime is what a backup has left of the lifetime of the key "session".
func recordedLifetime(t *testing.T, file []byte) (left time.Duration) {
	t.Helper()
	_, err := backup.Read(t.Context(), bytes.NewReader(file), func(b *backup.Reader) error {
		for item, err := range b.Items() {
			require.NoError(t, err)
			if item.Key == "session" {
				v, err := kv.Decode(item.Value)
				require.NoError(t, err)
				left = v.TTL
			}
		}
		return nil
	})
	require.NoError(t, err)
	return left
}

// Each engine restores the backup of another one, and that of its own directory.
func TestBackupAndRestore(t *testing.T) {
	engines := []string{host.DefaultEngine, host.OrderedEngine, "generalized"}
	for i, engine := range engines {
		t.Run(engine, func(t *testing.T) {
			config := founders(t, "old", engine, 1)[0]
			p, client := serve(t, config)
			versioned := fillStore(t, client)
			left := lifetime(client, "session")
			var live bytes.Buffer
			s, err := p.Backup(t.Context(), &live)
			require.NoError(t, err)
			leftAfter := lifetime(client, "session")
			require.GreaterOrEqual(t, recordedLifetime(t, live.Bytes()), leftAfter-time.Millisecond)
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
			require.Equal(t, time.Hour, recordedLifetime(t, salvaged.Bytes()))
			require.Positive(t, restoreStore(t, s, salvaged.Bytes(), engine, versioned))
		})
	}
}

func TestASetThatOrderedCannotChangeIsNotRestored(t *testing.T) {
	p, client := serve(t, founders(t, "old", host.DefaultEngine, 1)[0])
	ctx, name := t.Context(), func(i int) string { return fmt.Sprintf("%060000d", i) }
	restore := func(members int) (host.Config, error) {
		for i := int(client.Do("ZCARD", "index").Int()); i < members; i++ {
			require.NoError(t, client.Do("ZADD", "index", 0, name(i)).Err())
		}
		var file bytes.Buffer
		s, err := p.Backup(ctx, &file)
		require.NoError(t, err)
		config := founders(t, s.Name("new"), host.OrderedEngine, 1)[0]
		_, err = host.Restore(ctx, config, &file)
		return config, err
	}
	config, err := restore(139)
	require.NoError(t, err)
	_, restored := serve(t, config)
	require.EqualValues(t, 1, restored.Do("ZREM", "index", name(0)).Int())

	config, err = restore(140)
	require.ErrorContains(t, err, `the sorted set "index" has 840`)
	require.NoDirExists(t, config.Dir)
}

// Each store is restored from the one before, twice from one file. The second backup is of an empty store.
func TestARestoreRepeatsNoVersion(t *testing.T) {
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine, "generalized"} {
		t.Run(engine, func(t *testing.T) {
			t.Parallel()
			p, c := serve(t, founders(t, "old", engine, 1)[0])
			set := func(key string, value int) int64 {
				require.NoError(t, c.Do("SET", key, value).Err())
				return c.Do("PAXON.GET", key).Val().([]any)[0].(int64)
			}
			newest := set("kept", 0)
			for range 2 {
				var file bytes.Buffer
				s, err := p.Backup(t.Context(), &file)
				require.NoError(t, err)
				for range 2 {
					for i := range 5 {
						newest = max(newest, set("kept", i+1), set("new", i+1))
					}
					require.NoError(t, p.Close())
					p, c = restarted(t, founders(t, s.Name("new"), engine, 1)[0], file.Bytes())
					require.EqualValues(t, s.Entries, c.Do("DBSIZE").Int())
					require.Greater(t, set("new", 9), newest)
					require.Greater(t, set("kept", 9), newest)
				}
				require.NoError(t, c.Do("FLUSHALL").Err())
			}
		})
	}
}

// restarted restores a store of one process, and starts it twice. Its floors must outlast the founding.
func restarted(t *testing.T, config host.Config, file []byte) (*host.Process, *redistest.Client) {
	t.Helper()
	_, err := host.Restore(t.Context(), config, bytes.NewReader(file))
	require.NoError(t, err)
	p, err := host.Open(config)
	require.NoError(t, err)
	require.NoError(t, p.Close())
	return serve(t, config)
}
