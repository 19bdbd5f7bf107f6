package simcmd

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simulate"
	"paxon/sim"
)

func TestTheVerdictNamesLateness(t *testing.T) {
	all := []hunted{{Runs: 7}, {}}
	require.NotContains(t, (&Options{}).verdict(all, 2).Success, "slowest")
	all[1].Add(simulate.Result{Late: 8250 * time.Millisecond})
	all[1].Add(simulate.Result{})
	require.Contains(t, (&Options{}).verdict(all, 2).Success, "the slowest ended 8.2s after its faults")
}

func TestAnInterruptionIsNoPassAndHidesNoFailure(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	all := []hunted{{Runs: 7}}
	shown := func() string {
		var out strings.Builder
		require.NoError(t, printTable(&out, all, false))
		verdict := (&Options{Seeds: 10}).verdict(all, 3)
		require.ErrorIs(t, verdict.Print(ctx, &out, ctx.Err()), context.Canceled)
		return out.String()
	}
	require.Regexp(t, `(?s)SO FAR.*\ninterrupted after 7 of 30 runs: no error found until then\n$`, shown())

	all[0].violation = &simulate.ViolationError{Seed: 6, Violation: &sim.Violation{Property: "WC"}}
	require.Contains(t, shown(), "and FAILED before: WC breaks in seed 6")
}
