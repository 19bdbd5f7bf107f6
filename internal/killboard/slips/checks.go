package slips

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"paxon/machine/machinetest"
	"paxon/machine/state"
)

// The properties of a Durable machine, as package machinetest defines them.
const (
	Batches = "DM1 Batches"
	Restart = "DM2 Restart"
)

// Program describes a bank for machinetest.Simulate.
func Program(s Slip) machinetest.Program[*Bank] {
	return machinetest.Program[*Bank]{
		New:     func() *Bank { return New(NewDisk(), s) },
		Reopen:  func(closed *Bank) *Bank { return New(closed.Disk, s) },
		Command: command,
	}
}

func command(r *rand.Rand, _ *Bank) []byte {
	verbs := []string{"add", "add", "pay", "pay", "freeze", "thaw"}
	return fmt.Appendf(nil, "%s %c", verbs[r.IntN(len(verbs))], 'a'+r.IntN(2))
}

// Wrapper embeds only the interface Machine, so it hides Durable.
type Wrapper struct{ state.Machine }

// Wrapped describes a correct bank behind a Wrapper.
func Wrapped() machinetest.Program[Wrapper] {
	return machinetest.Program[Wrapper]{
		New: func() Wrapper { return Wrapper{New(NewDisk(), "")} },
		Reopen: func(closed Wrapper) Wrapper {
			bank, _ := closed.Machine.(*Bank)
			return Wrapper{New(bank.Disk, "")}
		},
		Command: func(r *rand.Rand, _ Wrapper) []byte { return command(r, nil) },
	}
}

// List returns commands for machinetest.CheckMachine. A few use each feature, and leave no trace. They stand
// between so many commands that only add accounts.
func List(before, after int) (commands [][]byte) {
	bulk := func(prefix string, n int) (lines []string) {
		for i := range n {
			lines = append(lines, fmt.Sprint("add ", prefix, i))
		}
		return lines
	}
	features := []string{
		"add a", "add a", "pay a", "freeze a", "pay a", "thaw a", "pay a",
		"add \xff", "get \xff", "pay \xff", "",
	}
	for _, line := range slices.Concat(bulk("k", before), features, bulk("l", after)) {
		commands = append(commands, []byte(line))
	}
	return commands
}

// CheckList is machinetest.CheckMachine of a bank.
func CheckList(s Slip, commands [][]byte) error {
	return machinetest.CheckMachine(func() state.Machine { return New(NewDisk(), s) }, commands)
}
