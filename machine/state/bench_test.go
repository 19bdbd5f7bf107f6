package state_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine/state"
)

// plain is a machine that is not Durable, and returns each command.
type plain struct{ state.Machine }

func (*plain) Apply(c state.Command) []byte { return c.Bytes }

// BenchmarkCommand applies instances of 100 commands, without sessions, terms or stamps.
func BenchmarkCommand(b *testing.B) {
	const together = 100
	a, err := state.Recover(config, &plain{}, &files{})
	require.NoError(b, err)
	parcel := state.BeginParcel(nil, 1)
	for range together {
		parcel = state.Entry{Command: make([]byte, 16)}.Append(parcel)
	}
	b.ReportAllocs()
	for range b.N/together + 1 {
		if _, err := a.Apply(batchOf(a, parcel)); err != nil {
			b.Fatal(err)
		}
	}
}
