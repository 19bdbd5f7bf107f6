package command_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/violation"
	"paxon/explore/setting"
)

// The folder of a search gives the reason, and draws the instance of the violation.
func TestSearch(t *testing.T) {
	s, err := setting.ReadFile("../docs/trap1.txt")
	require.NoError(t, err)
	v, err := s.Replay(nil)
	require.NoError(t, err)
	dir := filepath.Join(t.TempDir(), "found")
	require.NoError(t, violation.Search{Schedule: s, Violation: v}.Leave(dir))
	for name, expected := range map[string]string{
		"README.txt": `p1 decided "p1.1" in L1, which p1 and p3 had acknowledged. ` +
			"p1 crashed, restarted, and used round 1.p1.0, which belongs to its run before the crash.",
		"minimal.svg": "paxos: CA Agreement (only L1)",
	} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		require.Contains(t, strings.Join(strings.Fields(string(text)), " "), expected)
	}
}
