package registertest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/seasons/summer"
	"paxon/sim"
)

// overeager drops one instance too many from the disk.
type overeager struct{ process.Disk[register.Copy] }

func (d overeager) Forget(below uint64) { d.Disk.Forget(below + 1) }

func TestWholeAttemptsForgetInstances(t *testing.T) {
	flawed := func(h seasons.Host, net retransmit.Net[register.Message], c register.Config) register.Array {
		return register.New(net, overeager{process.DiskOf[register.Copy](h.Store, 0)}, c)
	}
	a := conformance.CrashRecovery()
	a.Layers, a.Until = []string{conformance.Attempts}, []string{sim.WriteCommit, sim.ReadWriteCommit}
	violated := conformance.Properties(registertest.Check(flawed, a))
	require.Len(t, violated, 1)
	require.Contains(t, a.Until, violated[0])
}

// On shared disks, a full window takes hundreds of events without any message.
func TestAFullWindowOnSharedDisksMakesProgress(t *testing.T) {
	v := compose(t, summer.Season())
	a := registertest.Assumptions(v, 3, 3)
	a.Layers, a.Seeds = []string{conformance.Attempts}, 500
	registertest.Run(t, registertest.Of(v), a)
}

// inOrder demands each process's READs of instance 1 in order, each once.
type inOrder struct {
	register.Array
	t    *testing.T
	last map[process.ID]uint64
}

func (r inOrder) Receive(from process.ID, m register.Message) bool {
	if read, is := m.(register.Read); is && read.Instance == 1 {
		require.Greater(r.t, read.Round.Number, r.last[from])
		r.last[from] = read.Round.Number
	}
	return r.Array.Receive(from, m)
}

func TestWholeAttemptsKeepToTheAssumptions(t *testing.T) {
	strict := func(h seasons.Host, net retransmit.Net[register.Message], c register.Config) register.Array {
		require.EqualValues(t, 1, h.Incarnation)
		return inOrder{register.NewCrashStop(net, c), t, map[process.ID]uint64{}}
	}
	runs := 0
	registertest.Run(t, strict, conformance.Assumptions{
		Crashes: 1, Seeds: 50, Layers: []string{conformance.Attempts},
		Tried: func(_ string, more int) { runs += more },
	})
	require.Equal(t, 50, runs)
}
