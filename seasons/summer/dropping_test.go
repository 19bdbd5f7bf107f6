package summer

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/fake"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/tob"
)

// fences notes each Drop.
type fences []uint64

func (f *fences) Drop(below uint64) { *f = append(*f, below) }

// unused is a consensus that decides nothing.
type unused struct{ consensus.Array }

func (unused) Forget(register.Instance) {}
func (unused) Settle(register.Instance) {}

func TestBlocksAreDroppedOnlyIfAMajorityHasThemAndAPeerLacksThem(t *testing.T) {
	for third, want := range map[uint64]fences{4: {5}, 5: nil} {
		var dropped fences
		history, disk := fake.NewHistory(), fake.NewDisk[tob.Checkpoint]()
		history.Batches, disk.Durable[0] = make([]register.Value, 8), tob.Checkpoint{Next: 9}
		d := &dropping{History: history, disks: &dropped, broadcast: tob.New(tob.Parts{
			Net: retransmit.For[tob.Message](fake.NewLinks(1, 3).Links), Consensus: unused{},
			History: history, Disk: disk,
		})}
		d.broadcast.Heard(2, omega.Progress{Stable: 5})
		d.broadcast.Heard(3, omega.Progress{Stable: third})
		d.Truncate(7)
		require.Equal(t, want, dropped)
	}
}

func TestDisksThatCannotShareRefuseEachEdit(t *testing.T) {
	refusal := errors.New("too few members")
	fitting := func(err error) error {
		e := tob.Editing{Fits: func(tob.Configuration) error { return err }}
		return editing(e, nil).Fits(tob.Configuration{})
	}
	require.ErrorIs(t, fitting(refusal), refusal)
	require.ErrorContains(t, fitting(nil), "a process.Sharer")
	require.ErrorContains(t, editing(tob.Editing{}, nil).Fits(tob.Configuration{}), "a process.Sharer")
}

// sharer notes what the registers tell their disks.
type sharer struct {
	process.Disks[Block]
	shared  []process.Sharing
	forgets []uint64
}

func (s *sharer) Share(told process.Sharing) { s.shared = append(s.shared, told) }
func (s *sharer) Forget(below uint64)        { s.forgets = append(s.forgets, below) }

// edited is configurations that the test sets.
type edited struct {
	tob.Configuration
	changed func()
}

func (e *edited) Current() tob.Configuration { return e.Configuration }
func (e *edited) Latest() tob.Configuration  { return e.Configuration }
func (e *edited) Subscribe(changed func())   { e.changed = changed }

// Blocks of the founders go without a fence.
func TestTheDisksHearWhetherTheProcessesAreTheFounders(t *testing.T) {
	disks, c := &sharer{}, &edited{Members: []process.ID{1}}
	NewRegisters(1, disks, register.Config{}).Follow(c)
	for epoch := range uint64(2) {
		c.Epoch = epoch
		c.changed()
		require.Equal(t, epoch > 0, disks.shared[epoch].Changed)
	}
	require.Empty(t, disks.forgets)
}
