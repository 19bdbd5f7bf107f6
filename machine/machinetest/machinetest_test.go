package machinetest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokenmachine"
	"paxon/machine/machinetest"
	"paxon/machine/machinetest/rig"
	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
)

func compositions() []catalog.Entry { return append(catalog.Variants(), catalog.Family()...) }

// seedsOfAComposition is small, because each composition gets other seeds.
const seedsOfAComposition = 8

func TestPaxosConforms(t *testing.T) {
	compositionsConform(t, seedsOfAComposition, func(name string) bool { return name == "paxos" })
}

func compositionsConform(t *testing.T, seeds int, chosen func(name string) bool) {
	t.Helper()
	for i, e := range compositions() {
		if !chosen(e.Name) {
			continue
		}
		t.Run(e.Name, func(t *testing.T) {
			t.Parallel()
			a := conformance.CrashRecovery()
			a.Seeds = seeds
			a.FirstSeed = seedsOfAComposition * uint64(i)
			a.Layers = []string{conformance.Script, conformance.Seeds}
			if e.Name == catalog.Default {
				a.Layers = nil
			}
			machinetest.Run(t, e.Variant, a)
		})
	}
}

// In this run, a new process that knew no members once took its own answer for a read quorum.
func TestAProcessThatJoinsReadsNothingStale(t *testing.T) {
	v, err := catalog.ByName("quorums=n-1:2")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 3)
	c.Edits = sim.DefaultEdits
	c.Failover = sim.NoSeeds
	require.Nil(t, machinetest.Hunt(c, rig.Change{}, 11, nil).Violation)
}

// In this run, a learner that lagged behind its admission once lost its name at a member that had restarted.
func TestALearnerWithoutAConfigurationKeepsItsName(t *testing.T) {
	v, err := catalog.ByName(catalog.Default)
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 3)
	c.Joins, c.Duration, c.Edits = true, sim.JoinsDuration, sim.DefaultEdits
	require.Nil(t, machinetest.Hunt(c, rig.Change{}, 1336, nil).Violation)
}

// In this run, p2 loses its state and its donor leaves while p2 is down. The last state must then stay.
func TestTheHeirOfADonorStays(t *testing.T) {
	v, err := catalog.ByName("summer")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 3)
	c.Edits, c.Failover = sim.DefaultEdits, sim.AllSeeds
	require.Nil(t, machinetest.Hunt(c, rig.Change{}, 5018, nil).Violation)
}

// In these runs, a process truncates instances that all others lack, and stays down.
func TestTheDisksKeepWhatNoMajorityHas(t *testing.T) {
	v, err := catalog.ByName("summer")
	require.NoError(t, err)
	for seed, processes := range map[uint64]int{0: 3, 224: 3, 41: 2, 99: 2} {
		c := sim.DefaultConfig(v, processes)
		c.Failover = sim.NoSeeds
		r := machinetest.Hunt(c, rig.Change{}, seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
	}
}

// In this run, the holder is cut from the leader. Its commands once expired before it counted as hindered.
func TestAHolderWhoseCommandsExpireIsReplaced(t *testing.T) {
	v, err := catalog.ByName("mencius")
	require.NoError(t, err)
	c := sim.DefaultConfig(v, 3)
	c.Edits = sim.DefaultEdits
	require.Nil(t, machinetest.Hunt(c, rig.Change{}, 189, nil).Violation)
}

func TestRunsWithEditsMakeAllMarks(t *testing.T) {
	c := sim.DefaultConfig(seasons.Paxos(), 3)
	c.Coverage, c.Edits = true, sim.DefaultEdits
	missing, images := sim.SometimesInEdits(c, sim.OfMachine), uint64(0)
	require.Contains(t, missing, sim.AllMoved)
	for seed := uint64(2); seed < 1000 && len(missing) > 0; seed += 3 {
		r := machinetest.Hunt(c, rig.Change{}, seed, nil)
		require.Nil(t, r.Violation, "seed %d", seed)
		missing, images = r.Edits.Missing(missing), images+r.Machine.Count(sim.ImageInstalled)
	}
	require.Empty(t, missing)
	require.Positive(t, images)
}

// falls requires a property to fail in a layer.
func falls(t *testing.T, change rig.Change, layer, property string) {
	t.Helper()
	a := conformance.CrashRecovery()
	a.Layers, a.Until = []string{layer}, []string{property}
	if change.Joins { // The pinned runs of a broken steward, as on the kill board.
		a.Links, a.Aim = sim.PlainLinks, sim.AimNone
	}
	err := machinetest.Check(brokenmachine.Part{Change: change}.Variant(), change, a)
	require.Contains(t, conformance.Properties(err), property)
}

type (
	deaf      struct{ replica.Worker }
	vague     struct{ replica.Worker }
	stuck     struct{ replica.Worker }
	panicking struct{ replica.Worker }
)

func (deaf) Differs(*replica.DiffersError)             {}
func (stuck) Fetch(process.ID, state.Base, func(bool)) {}
func (panicking) Snapshot(func())                      { panic("no space") }

func (w vague) Differs(e *replica.DiffersError) {
	e.Exact = false
	w.Worker.Differs(e)
}

func TestDemandsCanFail(t *testing.T) {
	for _, c := range []struct {
		layer, property string
		wrap            func(*rig.Replica, *rig.Parts)
	}{
		{conformance.Seeds, rig.Detection, func(_ *rig.Replica, p *rig.Parts) {
			p.Worker = deaf{p.Worker}
		}},
		{conformance.Script, rig.Detection, func(_ *rig.Replica, p *rig.Parts) {
			p.Worker = vague{p.Worker}
		}},
		{conformance.Seeds, machinetest.Progress, func(_ *rig.Replica, p *rig.Parts) {
			p.Worker = stuck{p.Worker}
		}},
		{conformance.Seeds, machinetest.NoPanic, func(_ *rig.Replica, p *rig.Parts) {
			p.Worker = panicking{p.Worker}
		}},
		{conformance.Script, rig.Once, func(_ *rig.Replica, p *rig.Parts) {
			p.Limits.ReplyBytes = 0
		}},
	} {
		falls(t, rig.Change{Parts: c.wrap}, c.layer, c.property)
	}
}
