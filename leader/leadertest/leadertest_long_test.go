//go:build long

package leadertest_test

import (
	"testing"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokenleader"
	"paxon/leader"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/spring"
	"paxon/sim"
)

func TestSound(t *testing.T) { variantsConform(t, sweep.Sample(catalog.Variants()[2:], 3)) }

func TestBroken(t *testing.T) { partsFail(t, brokenleader.Parts()[2:]) }

func TestSoundAtLength(t *testing.T) {
	a := conformance.CrashRecovery()
	leadertest.Run(t, func(_ seasons.Host, o omega.Part) leader.Leader { return leader.New(o) }, a)
	leadertest.Run(t, func(_ seasons.Host, o omega.Part) leader.Leader {
		return spring.Elect(o, process.Majority(3))
	}, a)
	leadertest.Run(t, func(h seasons.Host, o omega.Part) leader.Leader {
		return spring.ElectBy(o, h.Net.All(), h.Enough)
	}, conformance.Votes())
}

func TestWithFailover(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Seeds, a.Failover, a.Layers = 30, sim.AllSeeds, []string{conformance.Script, conformance.Seeds}
	leadertest.Run(t, func(_ seasons.Host, o omega.Part) leader.Leader { return leader.New(o) }, a)
	leadertest.Run(t, func(_ seasons.Host, o omega.Part) leader.Leader {
		return spring.Elect(o, process.Majority(3))
	}, a)
}
