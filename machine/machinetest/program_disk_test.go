package machinetest_test

import (
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/slips"
	"paxon/machine"
	"paxon/machine/machinetest"
)

func TestSimulateNamesAWrapperThatHidesDurable(t *testing.T) {
	f := machinetest.Find(t, slips.Wrapped())
	require.NotNil(t, f)
	require.Equal(t, machinetest.HidesDurable, f.Mistake)
	require.ErrorContains(t, f, "New returns a slips.Wrapper")
	require.Equal(t, f.Error(), f.Report("TestBank", t.TempDir()), "no seed replays it")
}

// lazyBank works on a copy of its disk, which only Sync stores. It also reuses the buffer of its results, and
// counts the calls of Close.
type lazyBank struct {
	*slips.Bank
	stored *slips.Disk
	result []byte
	closes int
}

func copyOf(d *slips.Disk) *slips.Disk {
	return &slips.Disk{Balances: maps.Clone(d.Balances), Frozen: maps.Clone(d.Frozen), Mark: d.Mark}
}

func (m *lazyBank) ApplyAll(b *machine.Batch) {
	for b.Next() {
		m.result = append(m.result[:0], m.Apply(b.Command())...)
		clear(b.Command().Bytes)
		b.Return(m.result)
	}
	m.Disk.Mark = b.Mark()
}

func (m *lazyBank) Sync() error {
	*m.stored = *copyOf(m.Disk)
	return nil
}

func (m *lazyBank) Close() error {
	m.closes++
	return nil
}

// lazyBanks is the program of such machines. It lists all that it has made.
func lazyBanks(made *[]*lazyBank) machinetest.Program[*lazyBank] {
	open := func(d *slips.Disk) *lazyBank {
		*made = append(*made, &lazyBank{Bank: slips.New(copyOf(d), ""), stored: d})
		return (*made)[len(*made)-1]
	}
	command := func(r *rand.Rand, m *lazyBank) []byte { return slips.Program("").Command(r, m.Bank) }
	return machinetest.Program[*lazyBank]{
		New:     func() *lazyBank { return open(slips.NewDisk()) },
		Reopen:  func(closed *lazyBank) *lazyBank { return open(closed.stored) },
		Command: command, Job: command, Seeds: 16,
	}
}

// The results of both machines have the position, the time, the version and the term of their commands.
func TestSimulatePassesCorrectDurableMachines(t *testing.T) {
	direct := slips.Program("")
	direct.Job, direct.Seeds = direct.Command, 16
	machinetest.Simulate(t, direct)

	var made []*lazyBank
	machinetest.Simulate(t, lazyBanks(&made))
	for _, m := range made {
		require.Equal(t, 1, m.closes)
	}
}

func TestSimulateChecksNoRestartWithoutReopen(t *testing.T) {
	p := slips.Program(slips.OpenWithoutLoad)
	p.Reopen, p.Seeds = nil, 8
	machinetest.Simulate(t, p)
}

func TestSimulateNamesAReopenOnAnotherDisk(t *testing.T) {
	p := slips.Program("")
	p.Reopen = func(*slips.Bank) *slips.Bank { return p.New() }
	f := machinetest.Find(t, p)
	require.NotNil(t, f)
	require.Equal(t, machinetest.LosesMark, f.Mistake)
	require.ErrorContains(t, f, "gets no mark from Open")
}

func TestAReopenThatPanicsClosesNoMachineTwice(t *testing.T) {
	var made []*lazyBank
	p := lazyBanks(&made)
	p.Reopen = func(*lazyBank) *lazyBank { panic(errors.New("the file is locked")) }
	f := machinetest.Find(t, p)
	require.NotNil(t, f)
	require.Equal(t, machinetest.Fails, f.Mistake)
	require.ErrorContains(t, f, "the file is locked")
	for _, m := range made {
		require.Equal(t, 1, m.closes)
	}
}

func TestCheckProgramFailsWithoutCommands(t *testing.T) {
	p := slips.Program("")
	p.Seeds, p.Job = 2, nil
	p.Command = func(*rand.Rand, *slips.Bank) []byte { return nil }
	require.ErrorContains(t, machinetest.CheckProgram(p), "2 runs applied no command")
}

// ticking is a bank with the goroutine of a database. That ticks each minute, and outlives Close by a second.
type ticking struct {
	*slips.Bank
	stop chan struct{}
}

// tickingBanks is the program of such machines. A goroutine fails the test and ends after a day of ticks.
func tickingBanks(t *testing.T, slip slips.Slip) machinetest.Program[ticking] {
	t.Helper()
	p := slips.Program(slip)
	open := func() ticking {
		m := ticking{p.New(), make(chan struct{})}
		go func() {
			for range 24 * 60 {
				select {
				case <-m.stop:
					<-time.After(time.Second)
					return
				case <-time.After(time.Minute):
				}
			}
			t.Error("a machine is open for over a day")
		}()
		return m
	}
	command := func(r *rand.Rand, m ticking) []byte { return p.Command(r, m.Bank) }
	return machinetest.Program[ticking]{New: open, Command: command, Seeds: 8, Commands: 12}
}

func (m ticking) Close() error {
	close(m.stop)
	return nil
}

// A real database ticks each second or so. A diagnosis that let years pass beside it never ended.
func TestNoYearsPassBesideAnOpenMachine(t *testing.T) {
	machinetest.Simulate(t, tickingBanks(t, ""))
	for slip, mistake := range map[slips.Slip]machinetest.Mistake{
		slips.BatchUnread: machinetest.MissesBatch, slips.ImageLacksTable: machinetest.LosesState,
	} {
		p := tickingBanks(t, slip)
		p.Seeds, p.Show = 50, func(m ticking) string { return fmt.Sprint(m.Disk.Balances, m.Disk.Frozen) }
		f := machinetest.Find(t, p)
		require.NotNil(t, f)
		require.Equal(t, mistake, f.Mistake)
	}
}
