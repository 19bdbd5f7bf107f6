//go:build long

package node_test

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/durable"
	"paxon/node/nodetest"
	"paxon/tob"
)

func TestN7AStartHashesOnlyWhatTheSavedDigestsLack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newSaving(t, nodetest.Config{Patience: soon})
		first := s.Broadcast(1, []byte("first"))
		last := s.fill(100)
		synctest.Wait() // The digests are saved beside the event loop.
		s.PowerFailure(3)
		few := s.restart(first)
		s.Stop(2, 3)
		foreign, sound := s.digests(2), s.digests(3)
		s.Start(2)
		for name, stored := range map[string][]byte{
			"missing": nil, "cut": sound[:len(sound)/2], "foreign": foreign,
			"of another history": s.forged(1, last.Instance), "ahead of the history": s.forged(1, 1000),
		} {
			if stored == nil {
				require.NoError(t, s.Files(3).Remove("p3/digests"))
			} else {
				require.NoError(t, durable.Replace(s.Files(3), "p3/digests", stored))
			}
			all := s.restart(first)
			s.Stop(3)
			require.Greater(t, all, few+50, "digests that are %s", name)
			require.Less(t, s.restart(first), all-50, "the scan has saved them again")
			s.Stop(3)
		}

		s.restart(first)
		s.fill(40)
		s.Stop(3)
		require.NoError(t, durable.Replace(s.Files(3), "p3/digests", sound)) // As after an earlier build.
		s.restart(first)

		s.Stop(3)
		require.NoError(t, durable.Replace(s.Files(3), "p3/digests", sound))
		s.Start(3)
		below := s.fill(20).Instance - 5
		s.Eventually(func() error {
			if first, err := s.Node(3).Truncate(t.Context(), below); err != nil || first < below {
				return errors.Join(err, fmt.Errorf("p3 begins at %d", first))
			}
			return nil
		})
		s.Stop(3)
		require.NoError(t, durable.Replace(s.Files(3), "p3/digests", sound)) // They end before the history.
		s.restart(tob.Position{Instance: below})
	})
}
