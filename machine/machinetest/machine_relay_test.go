package machinetest_test

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/slips"
	"paxon/machine/machinetest"
	"paxon/machine/state"
	"paxon/tob"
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
	require.LessOrEqual(t, machines, 3*70+20, "its results have the version and the time")
}

// importing refuses a snapshot between the words "begin" and "end".
type importing struct{ words }

func (m importing) Snapshot() (state.Image, error) {
	if m.words["begin"] > m.words["end"] {
		return nil, errors.New("an import is open")
	}
	return m.words.Snapshot()
}

// memoizing remembers the result for each position, also over a Restore. That is right within one history.
type memoizing struct {
	words
	results map[tob.Position][]byte
}

func (m memoizing) Apply(c state.Command) []byte {
	result := m.words.Apply(c)
	if m.results[c.At] == nil {
		m.results[c.At] = fmt.Appendf(nil, "%s: %s", c.Bytes, result)
	}
	return m.results[c.At]
}

func TestRelaysPassCorrectMachinesUnlikeOurs(t *testing.T) {
	commands := append(lines("begin", "a", "end"), slips.List(120, 0)...)
	for name, empty := range map[string]func() state.Machine{
		"a refused snapshot": func() state.Machine { return importing{words{}} },
		"a lasting cache":    func() state.Machine { return memoizing{words{}, map[tob.Position][]byte{}} },
	} {
		require.NoError(t, machinetest.CheckMachine(empty, commands), name)
	}
}

// unwritable has an encoding that fails between the words "begin" and "end".
type unwritable struct{ words }

func (m unwritable) Snapshot() (state.Image, error) {
	if m.words["begin"] > m.words["end"] {
		return func(io.Writer) error { return errors.New("unsupported value: +Inf") }, nil
	}
	return m.words.Snapshot()
}

func TestAShortStateThatNoImageWritesIsNamed(t *testing.T) {
	commands := append(lines("begin", "end"), slips.List(120, 0)...)
	err := machinetest.CheckMachine(func() state.Machine { return unwritable{words{}} }, commands)
	require.ErrorContains(t, err, "an Image must write each state")
	require.ErrorContains(t, err, "after 1 commands, its Image fails: unsupported value: +Inf")
}

// Each tenth machine has other results, as by the order of a map.
func TestARareDifferenceIsNoFaultOfImages(t *testing.T) {
	machines := 0
	err := machinetest.CheckMachine(func() state.Machine {
		if machines++; machines%10 == 0 {
			return words{"a": 1}
		}
		return words{}
	}, lines("a", "b"))
	require.ErrorContains(t, err, "Apply must depend only on the state and the command")
}
