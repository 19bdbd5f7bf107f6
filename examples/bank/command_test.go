package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"paxon/machine"
)

// story uses each feature. The checkers only compare machines, so the right results are here.
var story = []struct{ command, result string }{
	{"", invalid},
	{"open ", badName},
	{"open " + strings.Repeat("a", maxNameBytes+1), badName},
	{"balance ann", unknown},
	{"deposit ann 1", unknown},
	{"freeze ann", unknown},
	{"open ann", "0"},
	{"deposit ann 20", "20"},
	{"open ann", exists},
	{"deposit ann", invalid},
	{"deposit ann -1", badAmount},
	{"transfer ann \xff 15", unknown},
	{"open \xff", "0"},
	{"transfer ann \xff 15", "5"},
	{"transfer ann \xff 6", tooPoor},
	{"transfer ann \xff 0", badAmount},
	{"transfer ann ann 5", "5"},
	{"freeze ann", "5"},
	{"transfer ann \xff 1", frozen},
	{"transfer \xff ann 1", "14"},
	{"thaw ann", "6"},
	{"transfer ann \xff 6", "0"},
	{"balance \xff", "20"},
	{"deposit ann 18446744073709551615", badAmount},
	{"deposit ann 9007199254740971", "9007199254740971"},
	{"deposit \xff 1", tooMuchMoney},
}

func apply(m machine.Machine, command string) string {
	return string(m.Apply(machine.Command{Bytes: []byte(command)}))
}

func TestResults(t *testing.T) {
	_, m := driven(t)
	for _, step := range story {
		require.Equal(t, step.result, apply(m, step.command), "%q", step.command)
	}
}

func TestAccountsAreLimited(t *testing.T) {
	b, m := driven(t)
	pretend := func(tx *bbolt.Tx) (int, error) { return 1, ledgerOf(tx).addToTotals(maxAccounts-1, 0) }
	require.NoError(t, b.update(pretend))
	require.Equal(t, "0", apply(m, "open ann"))
	require.Equal(t, tooMany, apply(m, "open bob"))
}

// Each line is a command.
func FuzzCommands(f *testing.F) {
	f.Add("open a\nopen b\ndeposit a 9007199254740991\ntransfer a b 7\ntransfer b b 7\nfreeze b\nthaw b")
	f.Add("open " + strings.Repeat("a", bbolt.MaxKeySize+1))
	f.Fuzz(func(t *testing.T, lines string) {
		b, m := driven(t)
		for command := range strings.SplitSeq(lines, "\n") {
			require.LessOrEqual(t, len(apply(m, command)), len(invalid))
			require.NoError(t, conservesMoney(b))
		}
	})
}
