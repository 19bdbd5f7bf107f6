//go:build long

package machinetest_test

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/killboard/slips"
	"paxon/machine"
	"paxon/machine/machinetest"
)

// finds requires a mistake, with a message that has some words, and with a short run.
func finds[M machine.Machine](
	t *testing.T, p machinetest.Program[M], m machinetest.Mistake, words ...string,
) *machinetest.Failure {
	t.Helper()
	f := machinetest.Find(t, p)
	require.NotNil(t, f)
	t.Log(f)
	require.Equal(t, m, f.Mistake)
	for _, w := range append(words, string(m)) {
		require.ErrorContains(t, f, w)
	}
	return f
}

func TestSimulateNamesTheMistake(t *testing.T) {
	for _, c := range []struct {
		flaw  machinetest.Mistake
		words string
	}{
		{machinetest.ReadsClock, "by Command.Time"},
		{machinetest.MapOrder, "slices.Sorted(maps.Keys(m))"},
		{machinetest.LosesState, "wrong after Restore: Sold."},
		{machinetest.KeepsState, "wrong after Restore: Items."},
		{machinetest.SharesState, "Copy the state in Snapshot"},
		{machinetest.Fails, "(*shop).Apply"},
	} {
		for name, show := range map[string]func(*shop) string{"results": nil, "states": showShop} {
			t.Run(c.words+" by "+name, func(t *testing.T) {
				p := shopping(c.flaw)
				p.Show = show
				f := finds(t, p, c.flaw, c.words)
				require.NotEmpty(t, f.Story)
				require.Less(t, strings.Count(strings.Join(f.Story, "\n"), " calls "), 10)
			})
		}
	}
}

// recycling returns each result in the same buffer.
type recycling struct {
	*shop
	buffer []byte
}

func (m *recycling) Apply(c machine.Command) []byte {
	m.buffer = append(m.buffer[:0], m.shop.Apply(c)...)
	return m.buffer
}

func TestAMachineMayReuseTheBufferOfItsResults(t *testing.T) {
	p := shopping("")
	machinetest.Simulate(t, machinetest.Program[*recycling]{
		New:     func() *recycling { return &recycling{shop: p.New()} },
		Command: func(r *rand.Rand, m *recycling) []byte { return p.Command(r, m.shop) },
		Seeds:   20,
	})
}

// silent answers "add" and "clear" as version 2 does, so that only the states differ.
type silent struct{ machine.Machine }

func (m silent) Apply(c machine.Command) []byte {
	m.Machine.Apply(c)
	return []byte("ok")
}

func TestSimulateFindsAVersionThatDoesNotAsk(t *testing.T) {
	p := shopping(machinetest.IgnoresVersion)
	p.Old = oldShop
	_ = finds(t, p, machinetest.IgnoresVersion, "until Command.Version is", "clear:", "runs version 1")

	unlisted := func(r *rand.Rand, _ *shop) []byte { return []byte([]string{"add a", "clear"}[r.IntN(2)]) }
	p.Old, p.Command, p.Show = func() machine.Machine { return silent{oldShop()} }, unlisted, showShop
	_ = finds(t, p, machinetest.IgnoresVersion, "has another state")
}

// prefixed has another format of images.
type prefixed struct{ machine.Machine }

func (m prefixed) Snapshot() (machine.Image, error) {
	image, err := m.Machine.Snapshot()
	return func(w io.Writer) error {
		_, err := io.WriteString(w, "v1")
		return errors.Join(err, image(w))
	}, err
}

func (m prefixed) Restore(r io.Reader) error {
	_, err := io.ReadFull(r, make([]byte, len("v1")))
	return errors.Join(err, m.Machine.Restore(r))
}

func TestSimulateFindsImagesThatTheOtherVersionCannotRead(t *testing.T) {
	p := shopping("")
	p.Old = func() machine.Machine { return prefixed{oldShop()} }
	_ = finds(t, p, machinetest.MixesImages, "an error from Restore")
}

func TestSimulateChecksTheInvariant(t *testing.T) {
	p := shopping(machinetest.BreaksInvariant)
	p.Invariant = inStock
	_ = finds(t, p, machinetest.BreaksInvariant, "is oversold")
}

func TestSimulateRefusesAMachineThatShowsNothing(t *testing.T) {
	p := machinetest.Program[mute]{
		New:     func() mute { return mute{forgetful{words{}}} },
		Command: func(*rand.Rand, mute) []byte { return []byte("a") },
		Seeds:   5,
	}
	_ = finds(t, p, machinetest.ShowsNothing, "Set Program.Show")
	p.Show = func(m mute) string { return fmt.Sprint(m.words) }
	_ = finds(t, p, machinetest.LosesState)
}

func TestReadsShowTheState(t *testing.T) {
	p := machinetest.Program[flags]{
		New: func() flags {
			w := words{}
			return flags{w, w}
		},
		Command: func(r *rand.Rand, m flags) []byte { return someWord(r, m.of) },
		Read:    func(_ *rand.Rand, m flags) (_, _ any) { return "a", m.of["a"] },
		Seeds:   5,
	}
	p.Model.Init = func() any { return 0 }
	p.Model.Step = func(flag, input, output any) (bool, any) {
		c, is := input.(machine.Command)
		if is && string(c.Bytes) == "a" {
			flag = 1
		}
		return is || output == flag, flag
	}
	machinetest.Simulate(t, p)
	p.Read = nil
	_ = finds(t, p, machinetest.ShowsNothing)
}

func TestSimulateBlamesTheTestForItsOwnChance(t *testing.T) {
	p, count := shopping(""), 0
	p.Command = func(*rand.Rand, *shop) []byte {
		count++
		return fmt.Append(nil, "add ", count)
	}
	_ = finds(t, p, machinetest.Unseeded, "draws two commands")
	p = shopping("")
	p.Show = func(*shop) string {
		count++
		return fmt.Sprint(count)
	}
	_ = finds(t, p, machinetest.Unseeded, "Show or Invariant")
}

func TestAFailureReplaysFromItsSeed(t *testing.T) {
	p := shopping(machinetest.KeepsState)
	p.Show, p.FirstSeed = showShop, 100
	first := finds(t, p, machinetest.KeepsState)
	t.Setenv("MACHINETEST_SEED", fmt.Sprint(first.Seed))
	p.FirstSeed = 0
	require.Equal(t, first, machinetest.Find(t, p))
}

// busy has a goroutine.
type busy struct {
	words
	stop chan struct{}
}

func (m busy) Close() error {
	close(m.stop)
	return nil
}

func TestSimulateClosesEachMachineOnce(t *testing.T) {
	machinetest.Simulate(t, machinetest.Program[busy]{
		New: func() busy {
			m := busy{words{}, make(chan struct{})}
			go func() { <-m.stop }()
			return m
		},
		Command: func(*rand.Rand, busy) []byte { return make([]byte, 4096) },
		Seeds:   10,
	})
}

func TestARightMachinePassesAnUpgrade(t *testing.T) {
	p, upgraded := shopping(""), false
	p.Show, p.Invariant, p.Old, p.Job, p.Seeds = showShop, inStock, oldShop, p.Command, 100
	p.Model.Init = func() any { return uint32(0) }
	p.Model.Step = func(before, input, _ any) (bool, any) {
		version := input.(machine.Command).Version
		upgraded = upgraded || before == uint32(1) && version == 2
		return version >= before.(uint32), version
	}
	machinetest.Simulate(t, p)
	require.True(t, upgraded)
}

// The job of the manual is right only within terms.
func TestAJobWithoutTermsBreaksTheInvariant(t *testing.T) {
	p := numbering()
	p.Command, p.Job, p.Seeds = p.Job, nil, 200
	_ = finds(t, p, machinetest.BreaksInvariant, "is given twice")
}

// forgiving counts no word more than twice.
type forgiving struct{ words }

func (m forgiving) Apply(c machine.Command) []byte {
	m.words[string(c.Bytes)] = min(m.words[string(c.Bytes)], 1)
	return m.words.Apply(c)
}

func TestSimulateChecksTheModel(t *testing.T) {
	_ = finds(t, machinetest.Program[forgiving]{
		New:     func() forgiving { return forgiving{words{}} },
		Command: func(r *rand.Rand, m forgiving) []byte { return someWord(r, m.words) },
		Model:   counting, Seeds: 200,
	}, machinetest.BreaksModel, "with 2, which the model refuses")
	_ = finds(t, machinetest.Program[words]{
		New: func() words { return words{} }, Command: someWord, Model: counting, Seeds: 200,
		Read: func(_ *rand.Rand, m words) (_, _ any) { return "a", m["b"] },
	}, machinetest.BreaksModel, "answers the read a ")
}

// stored is a shop that gets its commands only as a Durable machine.
type stored struct{ *shop }

func (stored) Apply(machine.Command) []byte { panic("Apply was called: expected ApplyAll") }
func (stored) Open() ([]byte, error)        { return nil, nil }
func (stored) Sync() error                  { return nil }

func (m stored) ApplyAll(b *machine.Batch) {
	for b.Next() {
		b.Return(m.shop.Apply(b.Command()))
	}
	b.Mark()
}

func TestSimulateDrivesADurableMachine(t *testing.T) {
	program := func(flaw machinetest.Mistake, seeds int) machinetest.Program[stored] {
		p := shopping(flaw)
		return machinetest.Program[stored]{
			New:     func() stored { return stored{p.New()} },
			Command: func(r *rand.Rand, m stored) []byte { return p.Command(r, m.shop) },
			Old:     oldShop, Seeds: seeds,
		}
	}
	machinetest.Simulate(t, program("", 20))
	_ = finds(t, program(machinetest.LosesState, 200), machinetest.LosesState)
}

func TestTheDiagnosisPausesWithinAShortState(t *testing.T) {
	p := machinetest.Program[*expiring]{
		New: func() *expiring { return &expiring{words: words{}} }, Seeds: 300,
		Command: func(r *rand.Rand, m *expiring) []byte {
			if m.isOpen() {
				return []byte("commit")
			}
			return []byte([]string{"begin", "get", "get"}[r.IntN(3)])
		},
	}
	for ; p.FirstSeed < 5000; p.FirstSeed += 1000 {
		f := machinetest.Find(t, p)
		require.NotNil(t, f)
		require.Equal(t, machinetest.ReadsClock, f.Mistake, "seed %d", f.Seed)
	}
}

func TestSimulateNamesTheSlipOfADurableMachine(t *testing.T) {
	for slip, c := range map[slips.Slip]struct {
		mistake machinetest.Mistake
		words   string
	}{
		slips.BatchUnread:     {machinetest.MissesBatch, "in one ApplyAll, and returns another result"},
		slips.BatchOfOneTime:  {machinetest.MissesBatch, "Take Time and Term from each command"},
		slips.OpenWithoutLoad: {machinetest.ForgetsState, "Let Open load"},
		slips.RestoreInMemory: {machinetest.ForgetsState, "not only a cache"},
		slips.MarkAtSync:      {machinetest.ForgetsState, "without a Sync"},
		slips.NoEmptyMark:     {machinetest.LosesMark, "an ApplyAll without commands and a Sync, and gets"},
	} {
		t.Run(string(slip), func(t *testing.T) {
			p := slips.Program(slip)
			p.Seeds, p.Commands = 50, 24
			f := machinetest.Find(t, p)
			require.NotNil(t, f)
			require.Equal(t, c.mistake, f.Mistake, f)
			require.ErrorContains(t, f, c.words)
		})
	}
}
