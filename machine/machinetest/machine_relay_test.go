package machinetest_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/slips"
	"paxon/machine/machinetest"
	"paxon/machine/state"
)

// findsInBulk requires that each slip of an image falls, with its rule.
func findsInBulk(t *testing.T, commands [][]byte) {
	t.Helper()
	require.NoError(t, slips.CheckList("", commands))
	for slip, rule := range map[slips.Slip]string{
		slips.ImageLacksTable:  "must bring back all",
		slips.ImageSharesTable: "copy the state in Snapshot",
		slips.RestoreMerges:    "clear it first",
	} {
		require.ErrorContains(t, slips.CheckList(slip, commands), rule, slip)
	}
}

func TestBulkHidesNoShortState(t *testing.T) {
	for _, before := range []int{0, 27, 59, 92, 140} { // Three of these states cross the edge of a piece.
		t.Run(fmt.Sprint("after ", before), func(t *testing.T) {
			findsInBulk(t, slips.List(before, 140-before))
		})
	}
}

func TestAFailureNamesItsPieceOfTheList(t *testing.T) {
	require.ErrorContains(t, slips.CheckList(slips.ImageLacksTable, slips.List(0, 140)),
		`with an image after 4 commands, command 5 ("pay a") returns "paid at`)
	require.ErrorContains(t, slips.CheckList(slips.ImageLacksTable, slips.List(0, 140)),
		"(the list had only its first 64 commands)")
	require.ErrorContains(t, slips.CheckList(slips.ImageLacksTable, slips.List(100, 40)),
		"(the list had only its commands 1 to 32 and 65 to 151)")
}

// No piece has both the command that fills the account and the commands that freeze it.
func TestBulkHidesNoStateThatADistantCommandPrepares(t *testing.T) {
	bulk := slips.List(200, 0)[:200]
	commands := slices.Concat(bulk[:40], lines("add z"), bulk[40:140], lines("freeze z", "pay z", "thaw z"),
		bulk[140:])
	require.ErrorContains(t, slips.CheckList(slips.ImageLacksTable, commands), "must bring back all")
}

func lines(texts ...string) (commands [][]byte) {
	for _, text := range texts {
		commands = append(commands, []byte(text))
	}
	return commands
}

func TestALongListNeedsFewMachines(t *testing.T) {
	machines := 0
	require.NoError(t, machinetest.CheckMachine(func() state.Machine {
		machines++
		return slips.New(slips.NewDisk(), "")
	}, slips.List(100, 100)))
	require.LessOrEqual(t, machines, 70)
}
