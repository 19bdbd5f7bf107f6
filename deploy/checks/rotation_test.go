package checks

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// quoted returns a block of a page, from the indented line that begins with some words.
func quoted(t *testing.T, page, begins string) string {
	t.Helper()
	block := regexp.MustCompile(`(?m)^ {4,}` + regexp.QuoteMeta(begins) + `.*\n( {4}.*\n)*`)
	text := block.FindString(read(t, "../../docs/"+page))
	require.NotEmpty(t, text, "%s has no %q", page, begins)
	return regexp.MustCompile(`(?m)^ {4}`).ReplaceAllString(text, "")
}

// rotation returns the lines that rotate the secret.
func rotation(t *testing.T) []string {
	t.Helper()
	return strings.Split(strings.TrimSpace(quoted(t, "security.md", "cp cluster.pem old.pem")), "\n")
}

func TestALineThatIsRepeatedAfterARotationKeepsTheSecret(t *testing.T) {
	steps := rotation(t)
	for _, again := range steps {
		dir := t.TempDir()
		for _, name := range []string{"cluster.pem", "new.pem"} {
			require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("was "+name), 0o600))
		}
		sh := exec.CommandContext(t.Context(), "sh", "-c", strings.Join(steps, "\n")+"\n"+again)
		sh.Dir = dir
		require.Error(t, sh.Run(), again)
		require.Equal(t, "was new.pem", read(t, filepath.Join(dir, "cluster.pem")), again)
	}
}
