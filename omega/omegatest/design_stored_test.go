package omegatest_test

import (
	"testing"

	"paxon/conformance"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
)

// storing is a detector that keeps its epoch on stable storage, as in Aguilera, Chen and Toueg, "Failure
// Detection and Consensus in the Crash-Recovery Model". It is silent until its new epoch is durable.
type storing struct {
	omega.Part
	disk    process.Disk[process.Incarnation]
	log     func(format string, args ...any)
	epoch   process.Incarnation
	durable bool
}

func newStoring(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
	s := &storing{disk: process.DiskOf[process.Incarnation](h.Store, 0), log: h.Log}
	for _, stored := range s.disk.Stored {
		s.epoch = stored
	}
	// A start that has crashed before its fsync counts too: see omega.Part.Epoch.
	s.epoch = max(s.epoch+1, h.Incarnation)
	s.Part = omega.New(net, h.Clock, s.epoch, h.Options.Omega, hooks)
	return s
}

func (s *storing) Start() {
	s.disk.Put(0, s.epoch, func() {
		s.log("epoch %d is durable", s.epoch)
		s.durable = true
		s.Part.Start()
	})
}

func (s *storing) Receive(from process.ID, h omega.Heartbeat) {
	if s.durable {
		s.Part.Receive(from, h)
	}
}

func TestADetectorThatStoresItsEpochPasses(t *testing.T) {
	t.Parallel()
	a := conformance.CrashRecovery()
	a.Seeds = 10
	omegatest.Run(t, newStoring, a)
}
