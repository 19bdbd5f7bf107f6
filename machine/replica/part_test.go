package replica_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/register"
	"paxon/wire"
)

// forge gives p1 a message in the name of p3.
func (c *cluster) forge(m replica.Message) { c.Call(1, func() { c.replicas[1].Part().Receive(3, m) }) }

// lending returns a cluster in which p1 has lent an image to p3, which is down.
func lending(t *testing.T) (*cluster, state.Base) {
	t.Helper()
	c := judged(t, rig.Config{Durable: true})
	c.Crash(3)
	c.write(20)
	require.Empty(t, c.replicas[1].Folder().Images, "a Durable machine writes an image only for a peer")
	for range 2 {
		c.forge(replica.Want{Least: 2})
		c.pass(1)
	}
	image := c.replicas[1].Folder().Images[0].Base
	require.Contains(t, c.toThird, replica.Base{Image: image})
	return c, image
}

func TestALoanLastsWhileThePeerMakesProgress(t *testing.T) {
	c, image := lending(t)
	for fetched := range image.Size {
		c.forge(replica.Report{First: 1, Next: 1, Applied: 1, Fetched: fetched})
		c.write(1)
	}
	require.Equal(t, image.Next, c.first(1))
	c.pass(15)
	require.Zero(t, c.kept(1))
	require.Empty(t, c.replicas[1].Folder().Images)
}

// A peer with a full disk receives bytes for ever, and never has the image.
func TestFetchesThatAlwaysFailDoNotHoldTheHistory(t *testing.T) {
	c, image := lending(t)
	for i := range int64(100) {
		c.forge(replica.Report{First: 1, Next: 1, Applied: 1, Fetched: i * image.Size})
		c.forge(replica.Want{Least: 2})
		c.write(1)
		require.Less(t, c.kept(1), 40)
	}
}

// An instance counts as 64 to 100 bytes here.
func TestRetainBytesHoldsAcrossRestarts(t *testing.T) {
	for _, durable := range []bool{false, true} {
		c := judged(t, rig.Config{Durable: durable, Part: replica.Config{RetainBytes: 2000}})
		for range 10 {
			c.Crash(2)
			c.Start(2)
			c.write(10)
		}
		for _, p := range c.All() {
			require.InDelta(t, 28, c.kept(p), 8, "%v", p)
		}
		c.Call(2, func() { c.replicas[2].Part().Truncate(c.replicas[2].Applied()) })
		c.pass(2)
		require.Zero(t, c.kept(2))
	}
}

// choosy fails to fetch from p2.
type choosy struct {
	replica.Worker
	asked *[]process.ID
}

func (w choosy) Fetch(from process.ID, b state.Base, done func(bool)) {
	if *w.asked = append(*w.asked, from); from == 2 {
		b.Sum++
	}
	w.Worker.Fetch(from, b, done)
}

func TestAFollowerIsAskedFirstAndThenAnotherPeer(t *testing.T) {
	var asked []process.ID
	c := judged(t, rig.Config{Change: rig.Change{
		Parts: func(_ *rig.Replica, p *rig.Parts) { p.Worker = choosy{p.Worker, &asked} },
	}})
	c.Crash(3)
	c.write(5)
	c.Start(3)
	c.pass(3)
	require.True(t, c.replicas[3].Part().Lacks())
	c.pass(10)
	require.False(t, c.replicas[3].Part().Lacks())
	require.Equal(t, []process.ID{2, 2, 2, 1}, asked)
	require.Equal(t, c.replicas[1].Ledger(), c.replicas[3].Ledger())
}

func TestOnlyTheReplicaThatDiffersStops(t *testing.T) {
	c := judged(t, rig.Config{Deviates: func(p process.ID, n int) bool { return p == 2 && n == 3 }})
	c.isolate(3, true)
	c.write(8)
	require.False(t, c.replicas[1].Stopped() || c.replicas[2].Stopped(), "one peer is no majority")

	c = judged(t, rig.Config{Deviates: func(p process.ID, n int) bool { return p == 2 && n == 3 }})
	c.write(8)
	require.ErrorContains(t, c.replicas[2].Difference(),
		"p2 and [p1 p3] have different results for the command 3/0")
	require.False(t, c.replicas[1].Stopped() || c.replicas[3].Stopped())
}

type listening struct {
	replica.Worker
	heard *[]*replica.DiffersError
}

func (w listening) Differs(e *replica.DiffersError) { *w.heard = append(*w.heard, e) }

// The peer has agreed up to the third entry, and then restores the image of a machine that deviated earlier.
func TestAnImageVoidsAnEarlierAgreement(t *testing.T) {
	for _, entries := range []uint64{3, 4} {
		var heard []*replica.DiffersError
		c := judged(t, rig.Config{Change: rig.Change{
			Parts: func(_ *rig.Replica, p *rig.Parts) { p.Worker = listening{p.Worker, &heard} },
		}})
		c.write(3)
		c.pass(3)
		c.Crash(3)
		c.write(2)
		c.forge(replica.Report{Applied: 5, Entries: entries, Sum: 1})
		c.pass(1)
		c.forge(replica.Sums{First: entries, Sums: []uint32{1}})
		require.Len(t, heard, 1)
		require.Equal(t, register.Instance(entries), heard[0].At.Instance)
		require.ErrorContains(t, heard[0], "at or before")
	}
}

// Whatever a peer sends, the others go on, and drop their history once it is silent.
func FuzzMessages(f *testing.F) {
	const most = 1<<64 - 1
	messages := []any{
		replica.Report{First: most, Next: most, Applied: most, Entries: 2, Fetched: -1},
		replica.Base{Image: state.Base{Next: most, Size: -1}},
		replica.Sums{First: most, Sums: []uint32{1, 2}},
		replica.Want{Least: most},
		replica.Compare{From: most},
	}
	codec, err := wire.New(wire.Vmihailenco, messages...)
	require.NoError(f, err)
	var encoded [][]byte
	for i, m := range messages {
		b, err := codec.Append(nil, m)
		require.NoError(f, err)
		encoded = append(encoded, b)
		f.Add(i%2 == 0, encoded[0], b, encoded[i/2])
	}
	f.Fuzz(func(t *testing.T, durable bool, one, two, three []byte) {
		c := newCluster(rig.Config{Durable: durable})
		c.Crash(3)
		c.write(2)
		for _, b := range [][]byte{one, two, three} {
			decoded, err := codec.Decode(b)
			if m, ok := decoded.(replica.Message); ok && err == nil {
				c.forge(m)
			}
			c.write(1)
		}
		c.pass(15)
		require.Equal(t, 5, c.replicas[1].Ledger().Len())
		require.Zero(t, c.kept(1))
	})
}

// After a crash, a Durable machine may be ahead of the history.
func TestTruncateReachesInstancesThatAreDeliveredLater(t *testing.T) {
	c := judged(t, rig.Config{Durable: true})
	c.replicas[1].Part().TOB().Limits.CheckpointBatches = 100
	c.write(2)
	c.Call(1, func() { c.replicas[1].Part().Truncate(5) })
	c.write(2)
	c.pass(3)
	require.Zero(t, c.kept(1))
}

type endless struct{ replica.Worker }

func (endless) Fetch(process.ID, state.Base, func(bool)) {}

// Here p1 lacks one instance, which is too few for Ω to notice. It still votes and sends heartbeats.
func TestAProcessThatFetchesAnImageDoesNotLead(t *testing.T) {
	c := judged(t, rig.Config{Change: rig.Change{
		Parts: func(_ *rig.Replica, p *rig.Parts) { p.Worker = endless{p.Worker} },
	}})
	for i, fault := range []func(){
		func() { c.isolate(1, true) }, func() { c.isolate(1, false) }, func() { c.Crash(3) },
	} {
		fault()
		c.pass(10)
		c.Call(2, func() { c.replicas[2].Submit([]state.Entry{{Command: []byte{'a' + byte(i)}}}, nil) })
		c.pass(10)
		require.Equal(t, i+1, c.replicas[2].Ledger().Len())
	}
	require.True(t, c.replicas[1].Part().Lacks())
}

// unable writes no image.
type unable struct {
	replica.Worker
	clock process.Clock
}

func (w unable) Snapshot(done func()) { w.clock.After(0, done) }

// p2 is asked first, because it does not lead.
func TestAPeerThatCannotWriteAnImageIsPassedOver(t *testing.T) {
	c := judged(t, rig.Config{Durable: true, Change: rig.Change{Parts: func(r *rig.Replica, p *rig.Parts) {
		if r.Self() == 2 {
			p.Worker = unable{p.Worker, r.Host().Clock}
		}
	}}})
	c.Crash(3)
	c.write(5)
	c.Start(3)
	c.write(15)
	require.Equal(t, c.replicas[1].Ledger(), c.replicas[3].Ledger())
	require.Less(t, c.kept(2), 3, "p2 keeps no history for an image that never comes")
}
