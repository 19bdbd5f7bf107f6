package command_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simcmd"
	"paxon/command/internal/simulate"
	"paxon/sim"
)

func TestTheVerdictNamesLateness(t *testing.T) {
	all := []simcmd.Hunted{{Runs: 7}, {}}
	require.NotContains(t, (&simcmd.Options{}).Verdict(all, 2).Success, "slowest")
	all[1].Add(simulate.Result{Late: 8250 * time.Millisecond})
	all[1].Add(simulate.Result{})
	require.Contains(t, (&simcmd.Options{}).Verdict(all, 2).Success,
		"the slowest ended 8.2s after its faults")
}

func TestAnInterruptionIsNoPassAndHidesNoFailure(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	all := []simcmd.Hunted{{Runs: 7}}
	shown := func() string {
		var out strings.Builder
		require.NoError(t, simcmd.PrintTable(&out, all, false))
		verdict := (&simcmd.Options{Seeds: 10}).Verdict(all, 3)
		require.ErrorIs(t, verdict.Print(ctx, &out, ctx.Err()), context.Canceled)
		return out.String()
	}
	require.Regexp(t, `(?s)SO FAR.*\ninterrupted after 7 of 30 runs: no error found until then\n$`, shown())

	all[0].Violation = &simulate.ViolationError{Seed: 6, Violation: &sim.Violation{Property: "WC"}}
	require.Contains(t, shown(), "and FAILED before: WC breaks in seed 6")
}
