package machine_test

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node/backup"
)

func TestBeginLeadsToTheRestoreOfAnotherKindOfBackup(t *testing.T) {
	c := alone(t)
	for _, kind := range []backup.Kind{backup.Broadcast, backup.Store} {
		var file bytes.Buffer
		h := backup.Header{Kind: kind, Source: backup.Quorum, Cluster: "old", First: 1, Decided: 1, Next: 1}
		_, err := backup.Write(t.Context(), &file, h, func(*backup.Writer) error { return nil })
		require.NoError(t, err)
		require.ErrorContains(t, machine.Begin(c, &file), `restore it by "paxon restore"`)
	}
	state, _, _ := backedUp(t)
	require.NoError(t, machine.Begin(c, bytes.NewReader(state)), "the refusals have left nothing")
}
