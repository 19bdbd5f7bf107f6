package command_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/command/internal/simulate"
	"paxon/command/internal/violation"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// touchy are registers that panic at a nack.
type touchy struct{ register.Array }

func (r touchy) Receive(from process.ID, m register.Message) bool {
	if _, is := m.(register.NackRead); is {
		panic("touchy: refused")
	}
	return r.Array.Receive(from, m)
}

func touchyVariant(t *testing.T) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(seasons.Season{Name: "touchy", Apply: func(v seasons.Variant) seasons.Variant {
		regular := v.Registers
		v.Registers = func(
			h seasons.Host, net retransmit.Net[register.Message], c register.Config,
		) register.Array {
			return touchy{regular(h, net, c)}
		}
		return v
	}})
	require.NoError(t, err)
	return v
}

const touchyCall = `command_test\.touchy\.Receive\n\s+\S+/simulate_panic_test\.go:\d+\n`

func TestAPanicHasASeedAndAFolder(t *testing.T) {
	run := sim.DefaultConfig(touchyVariant(t), 3)
	c := simulate.Config{Kind: simulate.Broadcast(run), Seeds: 100, Workers: 2}
	_, err := simulate.Run(t.Context(), c)
	var found *simulate.ViolationError
	require.ErrorAs(t, err, &found)
	require.ErrorContains(t, err, fmt.Sprintf("seed %d: %s", found.Seed, sim.NoPanic))

	dir := filepath.Join(t.TempDir(), "found")
	report, err := violation.Case{Run: run, Seed: found.Seed, Patience: time.Hour}.Leave(dir)
	require.NoError(t, err)
	require.Less(t, report.After, report.Before/10)
	readme, err := os.ReadFile(filepath.Join(dir, "README.txt"))
	require.NoError(t, err)
	require.Regexp(t, `^Hygiene: no panic does not hold\.\s+touchy: refused\s+The calls .*\s+\S+`+touchyCall,
		string(readme))
	require.Contains(t, string(readme), fmt.Sprintf("The run of seed %d,", found.Seed))
}

// The verdict on a part alone comes without minimising, and Do adds the log.
func TestVerdictOfAPart(t *testing.T) {
	v := touchyVariant(t)
	for _, kind := range []simulate.Kind{simulate.Registers(v, 3, 0), simulate.Consensus(v, 3, 0)} {
		_, err := simulate.Run(t.Context(), simulate.Config{Kind: kind, Seeds: 100, Workers: 1})
		var found *simulate.ViolationError
		require.ErrorAs(t, err, &found)
		require.Regexp(t, touchyCall, found.Violation.Stack)
		require.Contains(t, found.Log, "nackREAD")
		verdict := kind.Verdict(found.Seed, false)
		require.Equal(t, found.Violation, verdict.Violation)
		require.Empty(t, verdict.Log)
	}
}
