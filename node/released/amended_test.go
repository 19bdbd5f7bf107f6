package released_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/node/released"
	"paxon/node/storage"
	"paxon/register"
	"paxon/tob"
	"paxon/wire"
)

// The first incarnation of p1 has written the long values. Only amendments have the rounds of the second.
func TestAmendmentsHaveTheRoundsOfAnElection(t *testing.T) {
	stopped, err := storage.OpenStopped(filepath.Join(released.Unpack(t, "amended"), "p2"), storage.Options{})
	require.NoError(t, err)
	defer stopped.Close()
	codec, err := wire.New(wire.Vmihailenco, register.Copy{})
	require.NoError(t, err)
	long := 0
	require.NoError(t, stopped.Records(storage.BatchSpace, func(_ uint64, rec []byte) bool {
		record, err := codec.Decode(rec)
		require.NoError(t, err)
		if c := record.(register.Copy); len(c.Value) > 5000 {
			long++
			require.EqualValues(t, 2, c.Read.Incarnation)
			require.Equal(t, c.Read, c.Written)
		}
		return true
	}))
	require.Equal(t, 8, long)
}

// The processes were killed before a checkpoint, so only their registers have the messages.
func TestASurvivorReadsAmendedCopies(t *testing.T) {
	dir := released.Unpack(t, "amended")
	s, err := node.OpenSurvivor(filepath.Join(dir, "p1"), storage.Options{})
	require.NoError(t, err)
	defer s.Close()
	var expected, found [][]byte
	for _, m := range messages(t, dir) {
		expected = append(expected, m.Payload)
	}
	for batch, err := range s.Batches(s.First) {
		require.NoError(t, err)
		for m := range tob.Unpack(batch) {
			found = append(found, m.Payload)
		}
	}
	require.Equal(t, expected, found)
}
