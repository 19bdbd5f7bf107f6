package backup_test

import (
	"bytes"
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/api"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/node/storage"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// after returns the position at which a reader continues after a line of history.
func after(t *testing.T, line string) tob.Position {
	t.Helper()
	at, err := tob.ParsePosition(strings.Fields(line)[0])
	require.NoError(t, err)
	return node.Delivery{Position: at}.Next()
}

// requireReads reads from a position, in Go and over HTTP. Without wanted lines, the position must be lost.
func requireReads(t *testing.T, n *node.Node, from tob.Position, want []string) {
	t.Helper()
	deliveries, err := n.Cursor(from).Next()
	answer := httptest.NewRecorder()
	path := "/v1/deliveries?follow=false&from=" + from.String()
	api.New(n).ServeHTTP(answer, httptest.NewRequestWithContext(t.Context(), http.MethodGet, path, nil))
	if want == nil {
		require.ErrorContains(t, err, "beyond the backup", from)
		require.Equal(t, http.StatusGone, answer.Code, from)
		return
	}
	require.NoError(t, err)
	lines := strings.Fields(answer.Body.String())
	require.Len(t, lines, len(want), from)
	require.NotEmpty(t, deliveries)
	for i, d := range deliveries {
		require.Equal(t, want[i], fmt.Sprintf("%v %s", d.Position, d.Payload))
		require.Contains(t, lines[i], fmt.Sprintf(`"instance":%d,`, d.Position.Instance))
	}
}

// Each cluster goes on after its backup. The second backup is from the directory of a newcomer.
func TestPositionsLastOrAreRefusedThroughRestores(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := nodetest.Config{Processes: 1, Spares: 1}
		c := nodetest.New(t, config)
		var kept, lost []string
		for restore := range 3 {
			kept = append(kept, send(c, 1, 2, fmt.Sprint("kept", restore))...)
			b := take(t, c.Node(1))
			if restore == 1 {
				b = salvageOf(t, c, 2)
			}
			lost = append(lost, send(c, 1, 3, "lost")...)
			c = b.restore(t, config)
			add(t, c, 1, 2)
			kept = requireOneOrder(t, c, kept, 1, 2)
			for _, p := range []process.ID{1, 2} {
				requireReads(t, c.Node(p), tob.Position{Instance: 1}, kept)
				for i, line := range kept[:len(kept)-1] {
					requireReads(t, c.Node(p), after(t, line), kept[i+1:])
				}
				for _, line := range lost {
					requireReads(t, c.Node(p), after(t, line), nil)
				}
			}
			require.True(t, after(t, lost[len(lost)-1]).Less(after(t, kept[len(kept)-1])))
		}
	})
}

// The reader has followed the first of two restores. Of the two clusters, one continues above the other.
func TestAReaderOfAnotherRestoreSkipsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		config := nodetest.Config{Processes: 1}
		old := nodetest.New(t, config)
		monday := send(old, 1, 2, "monday")
		older := take(t, old.Node(1))
		tuesday := send(old, 1, 2, "tuesday")
		newer := take(t, old.Node(1))

		onOlder, onNewer := older.restore(t, config), newer.restore(t, config)
		ofOlder, ofNewer := send(onOlder, 1, 3, "a"), send(onNewer, 1, 3, "b")
		requireReads(t, onOlder.Node(1), after(t, ofNewer[0]), nil)
		requireReads(t, onNewer.Node(1), after(t, ofOlder[0]), nil)

		_, err := onNewer.Node(1).Cursor(after(t, ofOlder[0])).Next()
		require.Equal(t, &node.TruncatedError{From: after(t, ofOlder[0]), First: 1, LostAt: newer.Next}, err)
		require.ErrorContains(t, err, "continue after the last message that you keep")
		requireReads(t, onNewer.Node(1), after(t, monday[1]), slices.Concat(tuesday, ofNewer))
	})
}

func TestHundredsOfRestoresInARowKeepPositionsExactInADouble(t *testing.T) {
	next := register.Instance(1)
	for i := range 400 {
		r := backup.Continued(fmt.Sprintf("shop-restored-%012x", i), next)
		require.Greater(t, r.Gap, register.Instance(tob.RestoreGap))
		next = r.Next() + 1e9
	}
	require.Less(t, next, register.Instance(1<<53))
}

// salvageOf stops a process for a backup of its directory.
func salvageOf(t *testing.T, c *nodetest.Cluster, p process.ID) taken {
	t.Helper()
	require.NoError(t, c.Node(p).CatchUp(t.Context()))
	c.Stop(p)
	defer c.Start(p)
	s, err := node.OpenSurvivor(p.String(), storage.Options{FS: c.Files(p)})
	require.NoError(t, err)
	var file bytes.Buffer
	summary, err := s.Backup(t.Context(), &file)
	require.NoError(t, err)
	require.NoError(t, s.Close())
	require.Equal(t, backup.UnevenFormat, summary.Format)
	return taken{Summary: summary, file: file.Bytes()}
}

func TestARestoredHistoryIsTruncatedAtAReadersPosition(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old := nodetest.New(t, nodetest.Config{Processes: 1})
		kept := send(old, 1, 3, "m")
		c := take(t, old.Node(1)).restore(t, nodetest.Config{Processes: 1})
		from := after(t, kept[1])
		first, err := c.Node(1).Truncate(t.Context(), from.Instance)
		require.NoError(t, err)
		require.Equal(t, from.Instance, first)
		requireReads(t, c.Node(1), from, kept[2:])
		_, err = c.Node(1).Cursor(tob.Position{}).Next()
		require.Equal(t, &node.TruncatedError{From: tob.Position{Instance: 1}, First: first}, err)
	})
}

func TestAFounderThatAnEarlierBuildHasRestoredIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := take(t, nodetest.New(t, nodetest.Config{Processes: 1}).Node(1))
		c := nodetest.New(t, nodetest.Config{Open: func(c node.Config) (*node.Node, error) {
			c.Cluster, b.earlier = b.Name("new"), c.Process == 3
			b.prepare(t, c)
			return node.Open(c)
		}})
		c.Eventually(func() error {
			if links, _ := c.Node(3).PeerLinks(); !strings.Contains(links[1].Problem, "different builds") {
				return fmt.Errorf("the link: %+v", links[1])
			}
			return nil
		})
	})
}
