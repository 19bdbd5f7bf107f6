package torturecmd

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/command/torture"
)

func TestNoRowOrSumContradictsTheVerdict(t *testing.T) {
	interrupted, cancel := context.WithCancel(t.Context())
	cancel()
	for _, c := range []struct {
		ctx    context.Context
		second tortured
		err    error
		shown  string
	}{
		{t.Context(), tortured{histories: 2}, nil, `│ OK .*\npassed: in 4 runs`},
		{
			t.Context(),
			tortured{cut: true, failure: "winter, seed 3"},
			errors.New("p1 died"),
			`winter [^\n]*FAILED.*ALL [^\n]*FAILED.*\nFAILED: winter, seed 3\n$`,
		},
		{
			interrupted,
			tortured{histories: 1, cut: true},
			context.Canceled,
			`winter [^\n]*so far.*ALL [^\n]*SO FAR.*\ninterrupted after 3 of 4 runs`,
		},
	} {
		c.second.variant = "winter"
		rows := []*tortured{{variant: "paxos", histories: 2}, &c.second}
		var out strings.Builder
		require.NoError(t, printTable(&out, nil, rows, false))
		require.ErrorIs(t, verdictOf(rows, 4, false).Print(c.ctx, &out, c.err), c.err)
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
		rows := []*tortured{{
			variant: "paxos", histories: 1,
			faults: map[torture.Kind]int{c.fault: 1}, events: torture.Events{Absences: c.absences},
		}}
		var out strings.Builder
		require.NoError(t, printTable(&out, nil, rows, true))
		require.NoError(t, verdictOf(rows, 1, true).Print(t.Context(), &out, nil))
		require.Regexp(t, `(?s)`+c.shown, out.String())
	}
}
