package command_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/torturecmd"
	"paxon/internal/tooling/torture"
)

func TestNoRowOrSumContradictsTheVerdict(t *testing.T) {
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	for _, c := range []struct {
		ctx    context.Context
		second torturecmd.Tortured
		err    error
		shown  string
	}{
		{t.Context(), torturecmd.Tortured{Histories: 2}, nil, `│ OK .*\npassed: in 4 runs`},
		{
			t.Context(),
			torturecmd.Tortured{Cut: true, Failure: "winter, seed 3"},
			errors.New("p1 died"),
			`winter [^\n]*FAILED.*ALL [^\n]*FAILED.*\nFAILED: winter, seed 3\n$`,
		},
		{
			interrupted,
			torturecmd.Tortured{Histories: 1, Cut: true},
			context.Canceled,
			`winter [^\n]*so far.*ALL [^\n]*SO FAR.*\ninterrupted after 3 of 4 runs`,
		},
	} {
		c.second.Variant = "winter"
		rows := []*torturecmd.Tortured{{Variant: "paxos", Histories: 2}, &c.second}
		var out strings.Builder
		require.NoError(t, torturecmd.PrintTable(&out, nil, rows, false))
		require.ErrorIs(t, torturecmd.VerdictOf(rows, 4, false).Print(c.ctx, &out, c.err), c.err)
		require.Regexp(t, `(?s)paxos [^\n]*│ ok .*`+c.shown, out.String())
	}
}

func TestAPassSaysWhatItHasNotChecked(t *testing.T) {
	const caveat = `.*\npassed: .*mind what is NOT COVERED above\n$`
	for _, c := range []struct {
		fault    torture.Kind
		absences int
		shown    string
	}{
		{torture.Kill, 1, `VERDICT.\npassed: .*one total order\n$`},
		{torture.Salvage, 1, `NOT COVERED for paxos: calls under faults` + caveat},
		{torture.Kill, 0, `NOT COVERED for paxos: SM5` + caveat},
	} {
		rows := []*torturecmd.Tortured{{
			Variant: "paxos", Histories: 1,
			Faults: map[torture.Kind]int{c.fault: 1}, Events: torture.Events{Absences: c.absences},
		}}
		var out strings.Builder
		require.NoError(t, torturecmd.PrintTable(&out, nil, rows, true))
		require.NoError(t, torturecmd.VerdictOf(rows, 1, true).Print(t.Context(), &out, nil))
		require.Regexp(t, `(?s)`+c.shown, out.String())
	}
}
