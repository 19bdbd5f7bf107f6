package bench

import (
	"fmt"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node/storage"
)

// failWith returns the error of a cluster whose children answer each request by a shell command. Only the
// removal of their directories works.
func failWith(t *testing.T, command string, machines []Machine) error {
	t.Helper()
	c := goodConfig()
	c.Dir = t.TempDir()
	c.Machines = machines
	script := `while read -r line; do case $line in *'"remove"'*) echo '{}';; *) ` + command + `;; esac; done`
	c.Program = []string{"sh", "-c", script}
	err := Drive(t.Context(), c, func(Driven) error { return nil })
	require.Error(t, err)
	return err
}

func TestAFullDiskNamesTheFlags(t *testing.T) {
	remote := []Machine{{Name: "alpha", Address: "127.0.0.1", Command: []string{"env"}, Dir: t.TempDir()}}
	for _, cause := range []error{syscall.ENOSPC, syscall.EDQUOT} {
		said := &storage.FailedError{Err: cause}
		for _, command := range []string{
			fmt.Sprintf(`echo '%v' >&2; exit 1`, said),
			fmt.Sprintf(`echo '{"error": "%v"}'`, said),
		} {
			here := failWith(t, command, nil).Error()
			there := failWith(t, command, remote).Error()
			for _, text := range []string{here, there} {
				assert.Regexp(t, "--duration.*--dir.*--storage", text)
				assert.NotContains(t, text, "restart")
			}
			assert.Regexp(t, "^on alpha: .*--hosts[^\n]*$", there)
			assert.NotContains(t, here, "--hosts")
		}
	}
}

func TestAnotherFailureKeepsItsWords(t *testing.T) {
	err := failWith(t, `echo 'input/output error' >&2; exit 1`, nil)
	require.ErrorContains(t, err, "input/output error")
	require.NotContains(t, err.Error(), "--storage")
}
