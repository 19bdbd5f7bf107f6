package bench

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAChildStartsNoChildren(t *testing.T) {
	t.Setenv(childVariable, "1")
	c := goodConfig()
	c.Program = []string{filepath.Join(t.TempDir(), "absent")}
	_, err := smallRun(t.Context(), t, c)
	require.ErrorIs(t, err, errNested)
}
