package clientcmd

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/nodetest"
)

// tailing reads at a restored cluster, and returns the payloads.
type tailing func(from string, follow bool, flags ...string) (string, error)

// tailRestored has a backup with a message at 1/0. The restored cluster has three more. Earlier builds leave
// no gap before them.
func tailRestored(t *testing.T, gap bool) (read tailing, name string) {
	t.Helper()
	old := nodetest.New(t, nodetest.Config{Processes: 1})
	old.Broadcast(1, []byte("a"))
	var file bytes.Buffer
	taken, err := old.Node(1).Backup(t.Context(), &file, node.BackupOptions{Stale: true})
	require.NoError(t, err)
	name = taken.Name("demo")
	restored := nodetest.New(t, nodetest.Config{Processes: 1, Open: func(c node.Config) (*node.Node, error) {
		c.Cluster = name
		var err error
		if gap {
			_, err = node.Restore(t.Context(), c, &file)
		} else {
			_, err = backup.Read(t.Context(), &file, func(r *backup.Reader) error {
				return node.RestoreHistory(c, 1, r.Batches())
			})
		}
		require.NoError(t, err)
		return node.Open(c)
	}})
	for _, m := range []string{"b", "c", "d"} {
		restored.Broadcast(1, []byte(m))
	}
	to := []string{serving(t, api.New(restored.Node(1)))}
	return func(from string, follow bool, flags ...string) (string, error) {
		var out strings.Builder
		o := &Tail{From: from, NoFollow: !follow, Format: "text"}
		aim(t, &o.Connection, to, flags...)
		err := o.Run(t.Context(), &out, t.Logf)
		return strings.Join(strings.Fields(out.String()), ""), err
	}, name
}

func TestTailContinuesAfterARestoreUnlessItsPositionIsLost(t *testing.T) {
	read, name := tailRestored(t, true)
	next := backup.Continued(name, 2).Next()
	afterB := fmt.Sprintf("%d/1", next)
	for _, flags := range [][]string{nil, {"--liars", "0"}} {
		for from, want := range map[string]string{"1/0": "abcd", "2/0": "bcd", afterB: "cd"} {
			got, err := read(from, false, flags...)
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
		got, err := read("2/1", true, flags...)
		require.ErrorContains(t, err, "discard what you have read from 2/0 on")
		require.ErrorContains(t, err, fmt.Sprintf("--from %d/0", next))
		require.Empty(t, got)

		// The reader of another restored cluster may lack messages of the backup.
		_, err = read(fmt.Sprintf("%d/0", next/2), true, flags...)
		require.ErrorContains(t, err, "continue after the last message that you keep")
		require.NotContains(t, err.Error(), "--from")
	}
}

func TestTailRefusesAPositionThatARestoreMayHaveLost(t *testing.T) {
	read, name := tailRestored(t, false)
	for _, flags := range [][]string{nil, {"--liars", "0"}} {
		for from, want := range map[string]string{"1/0": "abcd", "1/1": "bcd", "2/0": "bcd"} {
			got, err := read(from, false, flags...)
			require.NoError(t, err)
			require.Equal(t, want, got)
		}
		for _, from := range []string{"2/1", "3/0", "900/1"} {
			got, err := read(from, true, flags...)
			require.ErrorContains(t, err, `continue with "--from 2/0 --cluster `)
			require.ErrorContains(t, err, `otherwise with "--from `+from+" --cluster ")
			require.ErrorContains(t, err, name)
			require.Empty(t, got)
		}
		got, err := read("3/0", false, append(flags, "--cluster", name)...)
		require.NoError(t, err)
		require.Equal(t, "cd", got)
	}
}
