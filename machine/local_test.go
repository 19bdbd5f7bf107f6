package machine_test

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// signing replies to one command with its process.
type signing struct {
	*counter
	id process.ID
}

func (m signing) ApplyAndReply(c machine.Command) (result []byte, local any) {
	if string(c.Bytes) == "reply" {
		local = m.id
	}
	return m.Apply(c), local
}

func TestAReplyStaysAtItsProcess(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		at := map[process.ID]*machine.Replica[signing]{}
		c := &cluster{t: t, ctx: t.Context()}
		c.Cluster = nodetest.New(t, nodetest.Config{Open: func(n node.Config) (*node.Node, error) {
			r, err := machine.Open(machine.Config{Node: n}, signing{newCounter(), n.Process})
			if err != nil {
				return nil, err
			}
			at[n.Process] = r
			return r.Node(), nil
		}})
		for i, id := range c.Processes() {
			require.Equal(t, id, c.do(at[id], "reply", i+1).Local)
		}

		gate, locals := make(chan struct{}), make(chan any, 3)
		c.Node(1).Post(func() { <-gate }) // The commands share a batch.
		for _, command := range []string{"silent", "reply", "silent"} {
			done := func(r machine.Result, _ error) { locals <- r.Local }
			require.NoError(t, at[1].Submit(c.ctx, []byte(command), done))
		}
		close(gate)
		require.Equal(t, []any{nil, process.ID(1), nil}, []any{<-locals, <-locals, <-locals})

		s, err := at[2].Session(c.ctx)
		require.NoError(t, err)
		retry, err := at[2].Resume(s.Ticket())
		require.NoError(t, err)
		require.Equal(t, process.ID(2), c.do(s, "reply", 5).Local)
		require.Nil(t, c.do(retry, "reply", 5).Local, "a retry applies nothing")

		c.pass(5 * time.Second)
		require.Len(t, c.Running(), 3, "no replica compares the replies")
	})
}

// replying is a Durable machine without a state. It replies with an error.
type replying struct {
	machine.Machine
	mark []byte
}

var errReplied = errors.New("replied")

func (m *replying) Open() ([]byte, error) { return m.mark, nil }
func (m *replying) Sync() error           { return nil }

func (m *replying) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Reply(fmt.Errorf("%w to %s", errReplied, b.Command().Bytes))
		b.Return([]byte("compared"))
	}
	m.mark = b.Mark()
}

func TestADurableMachineReplies(t *testing.T) {
	r, err := machine.Open(alone(t), &replying{Machine: newCounter()})
	require.NoError(t, err)
	defer r.Close()
	result, err := r.Do(t.Context(), []byte("a"))
	require.NoError(t, err)
	require.Equal(t, "compared", string(result.Value))
	require.Equal(t, fmt.Errorf("%w to a", errReplied), result.Local)
}
