//go:build long

package tobtest_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/harness/sweep"
	"paxon/internal/killboard/brokentob"
	"paxon/internal/tooling/suite"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/tob/tobtest"
)

// CI takes each season alone, the default, and every fourth of the other mixes.
func TestSound(t *testing.T) {
	var chosen []catalog.Entry
	for n, e := range catalog.Variants()[2:] {
		alone := !strings.Contains(e.Name, "+")
		if alone || e.Name == catalog.Default || sweep.Takes(n, 4) {
			chosen = append(chosen, e)
		}
	}
	variantsConform(t, chosen)
}

// CI takes every third part. The test of package killboard has all.
func TestBroken(t *testing.T) { partsFail(t, sweep.Sample(brokentob.Parts()[2:], 3)) }

// CI takes the default, with five processes.
func TestSoundAtLength(t *testing.T) {
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	five := tobtest.Assumed(v, 5)
	five.Layers = suite.ShortLayers()
	suites := []func(){
		func() { tobtest.Run(t, func() seasons.Variant { return v }, five) },
		func() { tobtest.Run(t, seasons.Paxos, conformance.CrashRecovery()) },
		func() { tobtest.Run(t, seasons.CrashStop, conformance.CrashStop()) },
	}
	for _, run := range sweep.Sample(suites, len(suites)) {
		run()
	}
}

// TestExhaustive shows which of the gallery a search finds that has no schedule given.
func TestExhaustive(t *testing.T) {
	var found []string
	for _, part := range brokentob.Parts() {
		a := conformance.CrashRecovery()
		a.Layers = []string{conformance.Exhaustive}
		if slices.ContainsFunc(conformance.Properties(part.Check(a)), part.Breaks) {
			found = append(found, part.Name)
		}
	}
	require.Equal(t, []string{"delivers-twice", "invents", "drops", "shifts", "mute"}, found)
}

// TestAssumptions shows that crash-stop does not hold where processes recover, and Winter not where
// more crash than it assumes.
func TestAssumptions(t *testing.T) {
	require.Error(t, tobtest.Check(seasons.CrashStop, conformance.CrashRecovery()))
	winter, err := catalog.ByName("winter")
	require.NoError(t, err)
	a := tobtest.Assumed(winter, 3)
	a.Crashes = -1
	require.Error(t, tobtest.Check(func() seasons.Variant { return winter }, a))
}
