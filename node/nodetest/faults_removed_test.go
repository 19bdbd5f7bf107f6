package nodetest

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
)

// leaving is a removed process that stops by itself, just after it was seen to run.
type leaving struct {
	host
	seen   bool
	closed error // The result of Close.
}

func (l *leaving) Err() error {
	if l.seen {
		return node.ErrRemoved
	}
	l.seen = true
	return nil
}

func (l *leaving) Close() error { return l.closed }

// verdict notes a fatal error, and lets the test go on.
type verdict struct {
	testing.TB
	fatal bool
}

func (v *verdict) Fatalf(string, ...any) { v.fatal = true }

// withLeaving returns a cluster whose only process is leaving.
func withLeaving(t *testing.T, closed error) (*Cluster, *verdict) {
	t.Helper()
	m, v := &member{id: 1}, &verdict{TB: t}
	m.now.Store(&incarnation{node: &leaving{closed: closed}})
	members := map[process.ID]*member{1: m}
	return &Cluster{t: v, ids: []process.ID{1}, members: members, network: &network{}}, v
}

// The end of a test kills all that run. If that failed, the other processes would outlive the test.
func TestAProcessMayStopWhileAllThatRunAreChosen(t *testing.T) {
	c, v := withLeaving(t, node.ErrRemoved)
	require.Equal(t, []*member{c.members[1]}, c.thatRun(nil))
	require.False(t, v.fatal)
}

func TestStopAcceptsARemovalOnlyIfItNamesNoProcess(t *testing.T) {
	c, v := withLeaving(t, node.ErrRemoved)
	c.Stop()
	require.False(t, v.fatal)

	c, v = withLeaving(t, node.ErrRemoved)
	c.Stop(1)
	require.True(t, v.fatal)
}

func TestStopReportsAFailureThatComesWithARemoval(t *testing.T) {
	c, v := withLeaving(t, errors.Join(node.ErrRemoved, errors.New("a callback blocks the event loop")))
	c.Stop()
	require.True(t, v.fatal)
}
