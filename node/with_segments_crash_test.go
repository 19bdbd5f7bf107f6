//go:build unix

package node_test

import (
	"bytes"
	"errors"
	"fmt"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/wait"
	"paxon/node"
	"paxon/node/memory"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/tob"
)

// inSharedMemory starts three processes on a segment, and returns some messages that p2 has acknowledged.
// The directory of p2 is on a file system of the test, unless that is nil.
func inSharedMemory(t *testing.T, variant string, second vfs.FS) (c *nodetest.Cluster, sent []string) {
	t.Helper()
	dir := filepath.Join(t.TempDir(), "memory")
	c = nodetest.New(t, nodetest.Config{Variant: variant, Configure: func(id process.ID, c *node.Config) {
		c.Memory, c.Limits = dir, node.Limits{PayloadBytes: 8 << 10, BatchBytes: 8 << 10}
		if id == 2 && second != nil {
			c.Storage.FS = second
		}
		_, err := c.FormatMemory(1, 1<<20)
		if !errors.As(err, new(*memory.FormattedError)) {
			require.NoError(t, err)
		}
	}})
	for i := range 10 {
		sent = append(sent, fmt.Sprint("m", i))
		c.Broadcast(2, []byte(sent[i]))
	}
	return c, sent
}

// backupOfSynced returns the backup of p2 after a power failure that leaves only what was fsynced.
func backupOfSynced(t *testing.T, fs *vfs.MemFS) (file []byte, messages int) {
	t.Helper()
	s, err := node.OpenSurvivor("p2", storage.Options{FS: fs.CrashClone(vfs.CrashCloneCfg{})})
	require.NoError(t, err)
	defer s.Close()
	var b bytes.Buffer
	summary, err := s.Backup(t.Context(), &b)
	require.NoError(t, err)
	return b.Bytes(), int(summary.Entries)
}

func TestInSharedMemoryAKillOfAllLosesNothing(t *testing.T) {
	for _, variant := range []string{"summer", "fall+summer", "grant", "table"} {
		t.Run(variant, func(t *testing.T) {
			t.Parallel()
			c, sent := inSharedMemory(t, variant, nil)
			c.Kill()
			c.Start(1, 3)
			last := c.Broadcast(3, []byte("last"))
			var payloads []string
			for d, err := range c.Node(3).Deliveries(t.Context(), tob.Position{}) {
				require.NoError(t, err)
				if d.Position == last {
					break
				}
				payloads = append(payloads, string(d.Payload))
			}
			require.Equal(t, sent, payloads)
		})
	}
}

// The segments go with the machine. The directory of the process that has acknowledged the messages has them.
func TestInSharedMemoryAPowerFailureLosesOnlyTheLastSecond(t *testing.T) {
	for _, variant := range []string{"summer", "fall+summer", "grant"} {
		t.Run(variant, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				fs := vfs.NewCrashableMem()
				_, sent := inSharedMemory(t, variant, fs)
				require.NoError(t, wait.For(t.Context(), time.Second))
				file, messages := backupOfSynced(t, fs)
				require.Len(t, sent, messages)
				_, payloads := continued(t, file, messages)
				require.Equal(t, sent, payloads)
			})
		})
	}
}

// A process of the table waits for the others in the kernel, so it cannot run in virtual time.
func TestTheDeliveriesOfAnIdleTableBecomeDurable(t *testing.T) {
	t.Parallel()
	fs := vfs.NewCrashableMem()
	c, sent := inSharedMemory(t, "table", fs)
	c.Eventually(func() error {
		if _, messages := backupOfSynced(t, fs); messages != len(sent) {
			return fmt.Errorf("%d of %d messages are durable", messages, len(sent))
		}
		return nil
	})
}
