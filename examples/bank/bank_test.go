package main

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"go.etcd.io/bbolt"

	"paxon/machine"
	"paxon/machine/machinetest"
	"paxon/machine/state"
)

// must is for the functions that the checkers call. They report a panic.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// hasty opens a bank whose commits do not wait for the disk. No test cuts the power.
func hasty(file string) *bank {
	b := must(newBank(file))
	b.db.NoSync = true
	b.db.NoGrowSync = true
	return b
}

// emptyBanks returns a function that makes a bank on a new file at each call.
func emptyBanks(t testing.TB) func() *bank {
	t.Helper()
	dir, made := t.TempDir(), 0
	return func() *bank {
		made++
		return hasty(filepath.Join(dir, fmt.Sprint(made)))
	}
}

// driven returns an empty bank, and a machine whose Apply calls the bank's ApplyAll.
func driven(t testing.TB) (*bank, machine.Machine) {
	t.Helper()
	b := emptyBanks(t)()
	t.Cleanup(func() { require.NoError(t, b.Close()) })
	return b, must(state.Drive(b))
}

func check(t *testing.T, commands [][]byte) {
	t.Helper()
	empty := func() machine.Machine {
		_, m := driven(t)
		return m
	}
	require.NoError(t, machinetest.CheckMachine(empty, commands))
}

func TestCheckEachFeature(t *testing.T) {
	var commands [][]byte
	for _, step := range story {
		commands = append(commands, []byte(step.command))
	}
	check(t, commands)
}

func TestCheckManyAccounts(t *testing.T) { check(t, manyAccounts(100, 24)) }

// manyAccounts returns a command of 100 KB, and commands that open accounts with names of this length.
func manyAccounts(accounts, nameBytes int) [][]byte {
	commands := [][]byte{bytes.Repeat([]byte("x"), 100_000)}
	for i := range accounts {
		commands = append(commands, fmt.Appendf(nil, "open %0*d", nameBytes, i))
	}
	return commands
}

func TestInTheSimulator(t *testing.T) { machinetest.Simulate(t, program(t, 15)) }

func program(t *testing.T, seeds int) machinetest.Program[*bank] {
	t.Helper()
	return machinetest.Program[*bank]{
		New:       emptyBanks(t),
		Reopen:    func(closed *bank) *bank { return hasty(closed.file) },
		Command:   someCommand,
		Show:      show,
		Invariant: conservesMoney,
		Seeds:     seeds,
	}
}

// someCommand draws from few accounts and small amounts, so that commands depend on each other.
func someCommand(r *rand.Rand, b *bank) []byte {
	names := []string{"ann", "bob", "\xff"}
	name, other, amount := names[r.IntN(len(names))], names[r.IntN(len(names))], 1+r.IntN(9)
	accounts, _ := contents(b)
	if _, has := accounts[name]; !has {
		return fmt.Append(nil, "open ", name)
	}
	switch verb := []string{"deposit", "transfer", "transfer", "balance", "freeze", "thaw"}[r.IntN(6)]; verb {
	case "deposit":
		return fmt.Appendf(nil, "deposit %s %d", name, amount)
	case "transfer":
		return fmt.Appendf(nil, "transfer %s %s %d", name, other, amount)
	default:
		return fmt.Append(nil, verb, " ", name)
	}
}

// contents returns the whole state but the mark, which differs between replicas.
func contents(b *bank) (accounts map[string]account, stored totals) {
	accounts = map[string]account{}
	must(0, b.view(func(tx *bbolt.Tx) error {
		l := ledgerOf(tx)
		stored = l.totals()
		return l.accounts.ForEach(func(name, value []byte) error {
			accounts[string(name)] = decodeAccount(value)
			return nil
		})
	}))
	return accounts, stored
}

func show(b *bank) string { return fmt.Sprint(contents(b)) }

func conservesMoney(b *bank) error {
	accounts, stored := contents(b)
	counted := totals{accounts: uint64(len(accounts))}
	for name, a := range accounts {
		if a.Balance > stored.money { // The sum would hide a balance that has wrapped around.
			return fmt.Errorf("%q has %d: expected at most all deposits, %d", name, a.Balance, stored.money)
		}
		counted.money += a.Balance
	}
	if counted != stored {
		return fmt.Errorf("the accounts add up to %+v: expected %+v", counted, stored)
	}
	return nil
}

func TestALockedFileIsRefused(t *testing.T) {
	t.Parallel() // It waits for the time-out.
	b, _ := driven(t)
	_, err := newBank(b.file)
	require.ErrorContains(t, err, "is locked: stop the other process")
}
