//go:build linux || darwin

package storage

import (
	"os"
	"testing"

	"github.com/cockroachdb/pebble/v2/vfs"
	"github.com/stretchr/testify/require"

	"paxon/internal/mountguard"
)

func TestTheSegmentsOfAnotherStartAreNeitherCutNorRenamed(t *testing.T) {
	s, err := Open(t.TempDir(), testIdentity, testOptions(vfs.Default))
	require.NoError(t, err)
	log := s.forcer.log
	prepared := log.spares.takeNext(2, pageBytes, false)
	require.NoError(t, prepared.err)
	log.spares.preparing = make(chan preparedFile, 1)
	log.spares.preparing <- prepared
	require.NoError(t, os.WriteFile(s.tokenPath(), []byte("ANOTHERSTART2"), 0o600))

	require.ErrorIs(t, log.trim(2, 0), mountguard.ErrReplaced)
	require.NoError(t, s.Close())
	info, err := os.Stat(log.files.path(2))
	require.NoError(t, err)
	require.EqualValues(t, pageBytes, info.Size())
}
