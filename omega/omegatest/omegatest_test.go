package omegatest_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenomega"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// of makes the detector of a variant.
func of(v seasons.Variant) omegatest.Factory {
	return func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		return v.Omega(h, net, brokenomega.Config(), hooks)
	}
}

func TestFirstVariantsConform(t *testing.T) { variantsConform(t, catalog.Variants()[:2]) }

func variantsConform(t *testing.T, variants []catalog.Entry) {
	t.Helper()
	for _, v := range variants {
		for _, n := range []int{1, 2, 3, 5} {
			a := conformance.CrashStop()
			if v.Recovers {
				a = conformance.CrashRecovery()
			}
			a.Processes, a.Seeds, a.Crashes, a.Lags = n, 10, min(a.Crashes, (n-1)/2), true
			if v.Disks {
				a.Disks = 3
			}
			t.Run(fmt.Sprintf("%s of %d", v.Name, n), func(t *testing.T) {
				t.Parallel()
				omegatest.Run(t, of(v.Variant), a)
			})
		}
	}
}

func TestFirstPartsFail(t *testing.T) { partsFail(t, brokenomega.Parts()[:2]) }

// partsFail shows that the suite catches parts of the gallery, each in a property that it breaks.
func partsFail(t *testing.T, parts []brokenomega.Part) {
	t.Helper()
	for _, part := range parts {
		t.Run(part.Name, func(t *testing.T) {
			t.Parallel()
			a := part.Assumptions
			a.Seeds = 20
			err := omegatest.Check(part.Factory, a)
			require.Equal(t, part.Properties, conformance.Properties(err), "%v", err)
			if part.Name == "ignores-fitness" {
				require.ErrorContains(t, err, "beyond the textbook's OM1")
			}
			t.Log(err)
		})
	}
}

// TestDeterministic shows that the suite catches a part whose runs differ.
func TestDeterministic(t *testing.T) {
	built := 0
	err := omegatest.Check(
		func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
			built++
			c := brokenomega.Config()
			c.Interval += time.Duration(built)
			return omega.New(net, h.Clock, h.Incarnation, c, hooks)
		}, conformance.Assumptions{Seeds: 1})
	require.Equal(t, []string{omegatest.Deterministic}, conformance.Properties(err))
}

// eachSecond is a detector with a heartbeat in each second, which is longer than Stretch.
func eachSecond(change func(hooks *omega.Hooks)) omegatest.Factory {
	return func(h seasons.Host, net process.Net[omega.Heartbeat], hooks omega.Hooks) omega.Part {
		change(&hooks)
		return omega.New(net, h.Clock, h.Incarnation, omega.Config{
			Interval: time.Second, Timeout: 2 * time.Second,
			Increase: 100 * time.Millisecond, MaxTimeout: 2500 * time.Millisecond,
		}, hooks)
	}
}

func TestRareHeartbeatsMayCarryTheProgress(t *testing.T) {
	a := conformance.CrashRecovery()
	a.Seeds = 20
	omegatest.Run(t, eachSecond(func(*omega.Hooks) {}), a)

	err := omegatest.Check(eachSecond(func(hooks *omega.Hooks) { hooks.Heard = nil }), a)
	require.Equal(t, []string{omegatest.Progress}, conformance.Properties(err), "%v", err)
}
