package nodetest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
	"paxon/process"
)

// leaving is a removed process that stops by itself, just after it was seen to run.
type leaving struct {
	host
	seen bool
}

func (l *leaving) Err() error {
	if l.seen {
		return node.ErrRemoved
	}
	l.seen = true
	return nil
}

// The end of a test kills all that run. If that failed, the other processes would outlive the test.
func TestAProcessMayStopWhileAllThatRunAreChosen(t *testing.T) {
	m := &member{id: 1}
	m.now.Store(&incarnation{node: &leaving{}})
	c := &Cluster{t: t, ids: []process.ID{1}, members: map[process.ID]*member{1: m}}
	require.Equal(t, []*member{m}, c.thatRun(nil))
}
