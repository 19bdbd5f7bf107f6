package replica

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/register"
)

func TestOnlyWrittenRecordsSurvive(t *testing.T) {
	name, h := filepath.Join(t.TempDir(), "p1.jsonl"), &host{}
	s, err := openStore(name, h)
	require.NoError(t, err)
	kept, done := register.Copy{Written: register.Round{Number: 2, Process: 3}, Value: []byte("é")}, 0
	s.Put(0, 1, kept, func() { done++ })
	h.now += writeDelay
	s.Put(0, 2, kept, func() { done++ })
	h.drain(nil)
	assert.Equal(t, 1, done)
	_, err = s.file.WriteString(`{"Entry":3,"Val`)
	require.NoError(t, err)

	for incarnation := 2; incarnation <= 3; incarnation++ {
		require.NoError(t, s.file.Close())
		s, err = openStore(name, h)
		require.NoError(t, err)
		assert.EqualValues(t, incarnation, s.incarnation)
		assert.Equal(t, map[uint64]register.Copy{1: kept}, s.survived)
	}

	require.NoError(t, s.file.Close())
	s.Put(0, 1, kept, func() { t.Error("a failed write is reported as durable") })
	h.now += writeDelay
	h.timers[len(h.timers)-1].fire()
	require.Error(t, s.err)

	require.NoError(t, os.WriteFile(name, []byte("hello\n"), 0o600))
	_, err = openStore(name, h)
	assert.ErrorContains(t, err, "expected a record")
}
