package host_test

import (
	"bytes"
	"errors"
	"maps"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/redistest"
	"paxon/internal/ports"
	"paxon/kv"
	"paxon/kv/host"
	"paxon/node/backup"
)

// TestLifetimeIsHandedOver follows a key of 1,000 hours, of which only p2 knows that one is left.
func TestLifetimeIsHandedOver(t *testing.T) {
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine, "generalized=unique"} {
		t.Run(engine, func(t *testing.T) {
			ctx, configs := t.Context(), founders(t, "test", engine, 3)
			processes, clients := make([]*host.Process, 3), make([]*redistest.Client, 3)
			for i, c := range configs {
				processes[i], clients[i] = serve(t, c)
			}
			short := func(c *redistest.Client) bool {
				left := lifetime(c, "n")
				require.Positive(t, left)
				return left <= time.Hour
			}
			require.NoError(t, clients[0].Do("SET", "n", 1, "EX", 1000*3600).Err())
			require.False(t, short(clients[1]))
			processes[1].Age(time.Hour)

			for _, i := range []int{2, 0, 1} {
				require.NoError(t, processes[i].Close())
				processes[i], clients[i] = serve(t, configs[i])
				require.True(t, short(clients[i]), "after the restart of p%d", i+1)
			}
			var file bytes.Buffer
			summary, err := processes[1].Backup(ctx, &file)
			require.NoError(t, err)
			restored := founders(t, summary.Name("new"), engine, 1)[0]
			_, err = host.Restore(ctx, restored, &file)
			require.NoError(t, err)
			_, client := serve(t, restored)
			require.True(t, short(client), "after a restore")

			if engine == "generalized=unique" {
				return // Its members never change.
			}
			address, err := ports.Free(1)
			require.NoError(t, err)
			c := configs[0]
			c.Process, c.Join, c.Peers, c.Dir = 4, true, maps.Clone(c.Peers), filepath.Join(t.TempDir(), "d")
			c.Peers[4] = address[0]
			_, newcomer := serve(t, c)
			require.NoError(t, clients[0].Do("PAXON.MEMBERS", "ADD", 4, address[0]).Err())
			require.Eventually(t, func() bool {
				left := lifetime(newcomer, "n")
				return 0 < left && left <= time.Hour
			}, time.Minute, 10*time.Millisecond)
		})
	}
}

// TestLifetimeOutlastsARestartOfAll has one process, which knows that one hour of 1,000 is left.
func TestLifetimeOutlastsARestartOfAll(t *testing.T) {
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine, "generalized=unique"} {
		t.Run(engine, func(t *testing.T) {
			config := founders(t, "test", engine, 1)[0]
			p, client := serve(t, config)
			restart := func() time.Duration {
				require.NoError(t, p.Close())
				p, client = serve(t, config)
				return lifetime(client, "n")
			}
			require.NoError(t, client.Do("SET", "n", 1, "EX", 1000*3600).Err())
			require.Greater(t, restart(), 999*time.Hour) // Age spares the process that has set a lifetime.
			p.Age(time.Hour)
			require.InDelta(t, time.Hour, restart(), float64(time.Hour/2))
		})
	}
}

// The backup is an hour old. Its values are those of earlier builds, which have no dates.
func TestALifetimePassesBetweenABackupAndItsRestore(t *testing.T) {
	var file bytes.Buffer
	var summary backup.Summary
	taken := time.Now().Add(-time.Hour)
	synctest.Test(t, func(t *testing.T) {
		<-time.After(time.Until(taken))
		h := backup.Header{Kind: backup.Store, Source: backup.Quorum, Cluster: "old"}
		var err error
		summary, err = backup.Write(t.Context(), &file, h, func(to *backup.Writer) error {
			item := func(key string, ttl time.Duration) error {
				value := kv.Value{TTL: ttl, Mark: 0x9e3779b97f4a7c15}
				return to.Item(backup.Item{Key: key, Version: 1, Value: value.Encode()})
			}
			return errors.Join(item("token", time.Minute), item("n", 2*time.Hour))
		})
		require.NoError(t, err)
	})
	for _, engine := range []string{host.DefaultEngine, host.OrderedEngine, "generalized=unique"} {
		config := founders(t, summary.Name("new"), engine, 1)[0]
		_, err := host.Restore(t.Context(), config, bytes.NewReader(file.Bytes()))
		require.NoError(t, err)
		_, client := serve(t, config)
		require.Negative(t, lifetime(client, "token"), engine)
		require.InDelta(t, time.Hour, lifetime(client, "n"), float64(time.Hour/2), engine)
	}
}
