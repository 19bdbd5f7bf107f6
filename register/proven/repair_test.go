package proven_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register/proven"
	"paxon/retransmit"
)

// slowPipes gives p1 pipes whose echoes take so many ticks. It returns a function for one tick of all.
func (c *cluster) slowPipes(delay int) (tick func()) {
	net := fake.NewNet[retransmit.Packet](1, len(c.members))
	links := retransmit.New(net, &fake.Clock{}, 1, retransmit.Config{})
	links.Order(func(process.ID) bool { return true })
	c.at(1).Pipe = links.Pipe
	var probes [][]fake.Sent[retransmit.Packet] // By tick.
	return func() {
		for _, m := range c.members {
			m.Tick()
		}
		c.run()
		if probes = append(probes, net.Take()); len(probes) <= delay {
			return
		}
		for _, s := range probes[0] {
			links.Receive(s.To, retransmit.Packet{From: 1, To: 1, Seq: s.Message.Seq + 1})
		}
		probes = probes[1:]
	}
}

func TestALostProposalIsRepeatedHoweverLateTheEchoesCome(t *testing.T) {
	for delay := range 4 {
		for lossy := range 12 {
			c := newCluster(t, proven.ThreeSteps, 4)
			tick := c.slowPipes(delay)
			c.lose = losing[proven.Accept]()
			c.propose(1, 1, "a")
			for range lossy {
				tick()
			}
			c.lose = nil
			for range 3 * (delay + 1) {
				tick()
			}
			require.Equal(t, "aaaa", c.decisions(1), "echoes after %d ticks, losses for %d", delay, lossy)
		}
	}
}
