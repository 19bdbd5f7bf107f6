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
	"paxon/sim"
)

// twoSteps are registers that ask the acceptors twice in one write, as those of Disk Paxos do. The second
// step is a read of the next instance, which the layer persistence does not use.
type twoSteps struct{ register.Array }

func (a twoSteps) At(l register.Instance) register.Register {
	return twoStepRegister{a.Array.At(l), a.Array.At(l + 1)}
}

type twoStepRegister struct {
	register.Register
	next register.Register
}

func (r twoStepRegister) Write(k register.Round, v register.Value, done func(bool, register.Round)) {
	r.Register.Write(k, v, func(ok bool, higher register.Round) {
		if !ok {
			done(false, higher)
			return
		}
		r.next.Read(k, func(_ register.Value, ok bool, higher register.Round) { done(ok, higher) })
	})
}

// hastyDisk reports a repeated write at once, although the fsync of the first one may be in flight.
type hastyDisk struct {
	process.Disk[register.Copy]
	written map[uint64]register.Round // By instance.
}

func (d hastyDisk) Put(key uint64, c register.Copy, done func()) {
	if isWrite := !c.Written.Less(c.Read); isWrite && d.written[key] == c.Written {
		done()
		return
	}
	d.written[key] = c.Written
	d.Disk.Put(key, c, done)
}

// The second step waits for the disk that hangs, so the write can commit only after the restart.
func TestAnAttemptGoesOnAfterARestart(t *testing.T) {
	check := func(hasty bool) error {
		a := conformance.CrashRecovery()
		a.Layers = []string{conformance.Persistence}
		return registertest.Check(func(
			h seasons.Host, net retransmit.Net[register.Message], c register.Config,
		) register.Array {
			disk := process.DiskOf[register.Copy](h.Store, 0)
			if hasty {
				disk = hastyDisk{disk, map[uint64]register.Round{}}
			}
			return twoSteps{register.New(net, disk, c)}
		}, a)
	}
	require.NoError(t, check(false))
	failures := conformance.Failures(check(true))
	require.Len(t, failures, 1)
	require.Equal(t, sim.WriteCommit, failures[0].Property)
	require.Contains(t, failures[0].Replay, "after repeated requests, and the attempt goes on")
}
