//go:build unix

package nodecmd

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/sirupsen/logrus/hooks/test"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
)

func shell(line string, args ...string) node.Config {
	command := append(node.Command{"/bin/sh", "-c", line}, args...)
	return node.Config{Cluster: "c", Process: 2, OnLeader: command}
}

func TestTheHookGetsTheLastLeaderAndThenNone(t *testing.T) {
	t.Setenv("PAXON_API_TOKENS", "hunter2")
	gate := filepath.Join(t.TempDir(), "gate")
	require.NoError(t, syscall.Mkfifo(gate, 0o600))
	log, logged := test.NewNullLogger()
	h := startHook(shell(`[ $PAXON_LEADER = 0 ] || cat "$0"
		echo $PAXON_CLUSTER $PAXON_PROCESS $PAXON_PREVIOUS_LEADER $PAXON_LEADER \
			$PAXON_IS_LEADER $PAXON_API_TOKENS`,
		gate), log, time.Hour)

	h.leaderChanged(1)
	running, err := os.OpenFile(gate, os.O_WRONLY, 0) // It returns once the command has opened the other end.
	require.NoError(t, err)
	for _, leader := range []process.ID{0, 3, 2} {
		h.leaderChanged(leader)
	}
	require.NoError(t, os.Remove(gate))
	require.NoError(t, syscall.Mkfifo(gate, 0o600))
	require.NoError(t, running.Close())
	require.NoError(t, os.WriteFile(gate, nil, 0))
	h.stop()

	var outputs []any
	for _, e := range logged.AllEntries() {
		outputs = append(outputs, e.Data["output"])
	}
	assert.Equal(t, []any{"c 2 0 1 false", "c 2 1 2 true", "c 2 2 0 false"}, outputs)
}

func TestAHookThatFailsOrHangsIsLogged(t *testing.T) {
	log, logged := test.NewNullLogger()
	(&hook{config: shell("yes | head -c 100000 >&2; exit 3"), log: log, limit: time.Hour}).run(0, 1)
	assert.Equal(t, "onLeader has failed", logged.LastEntry().Message)
	assert.Len(t, logged.LastEntry().Data["output"], hookOutput-len("\n"))

	(&hook{config: shell("sleep 3600; true"), log: log, limit: 50 * time.Millisecond}).run(0, 1)
	assert.Equal(t, "onLeader was killed", logged.LastEntry().Message)
}
