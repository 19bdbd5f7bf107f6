//go:build long

package omegatest_test

import (
	"testing"
	"time"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokenomega"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func TestSound(t *testing.T) { variantsConform(t, sweep.Sample(catalog.Variants()[2:], 3)) }

func TestBroken(t *testing.T) { partsFail(t, brokenomega.Parts()[2:]) }

func TestSoundAtLength(t *testing.T) {
	for _, a := range []conformance.Assumptions{conformance.CrashRecovery(), conformance.Votes()} {
		a.Lags = true
		omegatest.Run(t, brokenomega.Sound, a)
	}
}

// The part with failover conforms, also beside a process of an earlier build.
func TestFailover(t *testing.T) {
	for earlier, processes := range map[process.ID]int{0: 3, 1: 3, 2: 5} {
		a := conformance.CrashRecovery()
		a.Processes, a.Seeds, a.Lags, a.Failover = processes, 30, true, sim.AllSeeds
		omegatest.Run(t, func(h seasons.Host, net process.Net[omega.Heartbeat], k omega.Hooks) omega.Part {
			c := brokenomega.Config()
			if net.Self() != earlier {
				c.Failover, c.Tick = omega.ByDoubt, time.Millisecond
			}
			return seasons.Paxos().Omega(seasons.Paxos().Needs(h), net, c, k)
		}, a)
	}
}
