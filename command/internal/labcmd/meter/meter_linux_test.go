package meter

import (
	"bufio"
	"strconv"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/child"
)

// The shell sleeps, and its child never does.
func TestABusyDescendantIsAwake(t *testing.T) {
	c := child.Command(t.Context(), "", "sh", "-c", "(echo; while :; do :; done); :")
	out, err := c.StdoutPipe()
	require.NoError(t, err)
	require.NoError(t, c.Start())
	_, err = bufio.NewReader(out).ReadString('\n')
	require.NoError(t, err)
	var u usage
	for u.processor == 0 {
		u = usage{}
		u.add(strconv.Itoa(c.Process.Pid))
	}
	assert.True(t, u.awake)
	assert.Positive(t, u.memory)
	require.NoError(t, c.Cancel())
	require.Error(t, c.Wait())
}
