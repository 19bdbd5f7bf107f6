//go:build openssl

package secure_test

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/child"
	"paxon/node/secure"
)

// The commands of the docs make files that a process accepts. The test needs bash and openssl.
func TestTheCommandsForOpenSSL(t *testing.T) {
	_, rest, found := strings.Cut(string(read(t, "../../docs/security.md")), "```bash\n")
	require.True(t, found)
	script, _, _ := strings.Cut(rest, "```")
	for cluster, encoded := range map[string]string{"orders": "orders", "my bücher": "my%20b%c3%bccher"} {
		dir := t.TempDir()
		out, err := child.Command(t.Context(), dir, "bash", "-ec",
			strings.ReplaceAll(script, "p3/orders", "p3/"+encoded)).CombinedOutput()
		require.NoError(t, err, "%s", out)
		files := secure.Files{
			Cert: filepath.Join(dir, "p3.crt"), Key: filepath.Join(dir, "p3.key"),
			CA: filepath.Join(dir, "ca.crt"),
		}
		require.NoError(t, files.CheckProcess(cluster, 3))
		require.ErrorContains(t, files.CheckProcess(cluster, 2), "expected the subject alternative name")
	}
}
