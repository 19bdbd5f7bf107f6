package page

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSource(t *testing.T) {
	clone, err := filepath.Abs("../..")
	require.NoError(t, err)
	for _, variable := range []string{"", "../.."} {
		t.Setenv(sourceVariable, variable)
		dir, err := Source(t.Context())
		require.NoError(t, err)
		require.Equal(t, clone, dir)
	}
	t.Setenv(sourceVariable, "..")
	_, err = Source(t.Context())
	require.ErrorContains(t, err, "teach: expected the root of a clone")
}
