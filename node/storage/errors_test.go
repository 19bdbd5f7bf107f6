package storage

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestNoRefusalAdvisesAMemberToStartEmpty(t *testing.T) {
	for field, advice := range map[string]string{
		"process":                 "never start a member on an empty directory",
		"cluster":                 "never start a member on an empty directory",
		"format":                  "keep the directory",
		"format of " + agreedName: "keep the directory",
	} {
		require.ErrorContains(t, &IdentityError{Field: field}, advice)
	}

	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, joinName), []byte("{"), 0o600))
	_, err := MakeJoin(dir, Options{}, nil)
	require.ErrorContains(t, err, "no process has started")
	require.NoError(t, os.WriteFile(filepath.Join(dir, identityName), nil, 0o600))
	_, err = MakeJoin(dir, Options{}, nil)
	require.ErrorContains(t, err, "keep the directory")
}
