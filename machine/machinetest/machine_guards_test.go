package machinetest_test

import (
	"fmt"
	"io"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/slips"
	"paxon/machine"
	"paxon/machine/machinetest"
)

// tally is a correct machine of one map.
type tally map[string]int

func (m tally) Apply(c machine.Command) []byte {
	m[string(c.Bytes)]++
	return fmt.Append(nil, m[string(c.Bytes)])
}

func (m tally) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }
func (m tally) Restore(r io.Reader) error        { return machine.RestoreMap(m, r) }

func checkOn(empty func() machine.Machine) error {
	return machinetest.CheckMachine(empty, [][]byte{[]byte("a"), []byte("b")})
}

func TestBothChecksNameAHiddenDurableWithoutARestart(t *testing.T) {
	program := slips.Wrapped()
	program.Reopen = nil
	f := machinetest.Find(t, program)
	require.NotNil(t, f)
	require.Equal(t, machinetest.HidesDurable, f.Mistake)

	err := checkOn(func() machine.Machine { return program.New() })
	require.ErrorContains(t, err, "empty returns a slips.Wrapper, which holds a slips.Bank")
}

func TestCheckMachineNamesAMapThatIsUsedTwice(t *testing.T) {
	only := tally{}
	require.ErrorContains(t, checkOn(func() machine.Machine { return only }), "must return a new machine")
	require.NoError(t, checkOn(func() machine.Machine { return tally{} }))
}

// endless has images that wait for a channel.
type endless struct {
	tally
	released chan struct{}
}

func (e endless) Snapshot() (machine.Image, error) {
	return func(io.Writer) error {
		<-e.released
		return nil
	}, nil
}

func TestCheckMachineNamesAnImageThatNeverEnds(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		released := make(chan struct{})
		defer close(released)
		err := checkOn(func() machine.Machine { return endless{tally{}, released} })
		require.ErrorContains(t, err, "it does not end")
	})
}
