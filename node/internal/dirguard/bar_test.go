package dirguard

import (
	"errors"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/node/internal/order"
)

func emptyDir(t *testing.T) Dir {
	t.Helper()
	d := Dir{vfs.NewMem(), "p1"}
	require.NoError(t, d.FS.MkdirAll(d.ofLog().Path, 0o700))
	require.NoError(t, d.CheckBarred())
	return d
}

func TestOnlyTheBarOfACopyIsLifted(t *testing.T) {
	for reason, stays := range map[string]bool{copiedWhileRunning: false, hasBegunSecondCluster: true} {
		d := emptyDir(t)
		require.NoError(t, d.ofLog().barUnlessBarred(errors.New(reason)))
		require.ErrorContains(t, d.CheckBarred(), wayBack(reason))
		require.NoError(t, d.ofLog().liftBarOfCopy())
		require.Equal(t, stays, d.CheckBarred() != nil, reason)
	}
}

func TestTheFirstReasonOfABarStays(t *testing.T) {
	d, diverged := emptyDir(t), &order.DivergedError{Process: 1, In: order.Interval{First: 3, Last: 4}}
	require.NoError(t, d.writeBarred(diverged, diverged))
	require.NoError(t, d.barUnlessBarred(errors.New(copiedWhileRunning)))
	found, _ := errors.AsType[*order.DivergedError](d.CheckBarred())
	require.Equal(t, diverged, found)
}
