package api

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node/backup"
)

func TestBackup(t *testing.T) {
	n := openNode(t)
	require.Equal(t, http.StatusOK, do(n, http.MethodPost, broadcastPath, "kept").Code)
	w := do(n, http.MethodGet, "/v1/backup", "")
	require.Equal(t, http.StatusOK, w.Code)
	s, err := backup.Verify(t.Context(), w.Body)
	require.NoError(t, err)
	require.Equal(t, backup.Quorum, s.Source)
	require.EqualValues(t, 1, s.Entries)

	for _, query := range []string{"stale=perhaps", "timeout=0", "timeout=3", "from=1/0", "stale=1&stale=1"} {
		require.Equal(t, http.StatusBadRequest, do(n, http.MethodGet, "/v1/backup?"+query, "").Code, query)
	}
}

func TestOnlyAStaleBackupNeedsNoQuorum(t *testing.T) {
	n := openLonely(t)
	w := do(n, http.MethodGet, "/v1/backup?timeout=10ms", "")
	require.Equal(t, http.StatusServiceUnavailable, w.Code)
	require.Contains(t, w.Body.String(), `"status":"no quorum"`)

	s, err := backup.Verify(t.Context(), do(n, http.MethodGet, "/v1/backup?stale=true", "").Body)
	require.NoError(t, err)
	require.Equal(t, backup.Process, s.Source)
}
