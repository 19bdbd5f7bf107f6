package consensustest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/examples/quepaxa"
	"paxon/internal/killboard/brokencoded"
	"paxon/register/registertest"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/seasons/summer"
	"paxon/seasons/winter"
	"paxon/sim"
)

func compose(t *testing.T, parts ...seasons.Season) seasons.Variant {
	t.Helper()
	v, err := seasons.Compose(parts...)
	require.NoError(t, err)
	return v
}

func TestOursBriefly(t *testing.T) {
	ours(t, func(_ string, a *conformance.Assumptions) {
		a.Seeds = 20
		a.Layers = []string{
			conformance.Script, conformance.Seeds, conformance.Attempts, conformance.Branches,
			conformance.Hygiene,
		}
	})
}

// All consensus of ours holds its properties over all registers of ours.
func ours(t *testing.T, budget func(name string, a *conformance.Assumptions)) {
	t.Helper()
	memory := conformance.CrashRecovery()
	memory.Storage, memory.Crashes, memory.Processes = conformance.None, 2, 4
	disks := conformance.CrashRecovery()
	disks.Storage, disks.Disks = conformance.Shared, 3
	for name, of := range map[string]struct {
		variant     seasons.Variant
		assumptions conformance.Assumptions
	}{
		"crash-stop":  {seasons.CrashStop(), conformance.CrashStop()},
		"paxos":       {seasons.Paxos(), conformance.CrashRecovery()},
		"fall":        {compose(t, fall.Season()), conformance.CrashRecovery()},
		"winter":      {compose(t, winter.Season(winter.Most)), memory},
		"fall+winter": {compose(t, winter.Season(winter.Most), fall.Season()), memory},
		"summer":      {compose(t, summer.Season()), disks},
		"fall+summer": {compose(t, summer.Season(), fall.Season()), disks},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			budget(name, &of.assumptions)
			consensustest.RunOver(t, consensustest.Of(of.variant), registertest.Of(of.variant),
				of.assumptions)
		})
	}
}

// The consensus of these variants is sound, and their registers are not.
func TestTakesTheRegistersOfTheVariant(t *testing.T) {
	for _, season := range []seasons.Season{brokencoded.ByRound(), brokencoded.Majority()} {
		v := compose(t, season)
		a := registertest.Assumptions(v, 5, 0)
		a.Layers = []string{conformance.Script}
		err := consensustest.Check(consensustest.Of(v), a)
		require.Contains(t, conformance.Properties(err), sim.ConsensusAgreement, v.Name)
		require.NoError(t, consensustest.CheckOver(consensustest.Of(v), consensustest.Ours(), a), v.Name)
	}
}

func TestRefusesAVariantWithoutProposes(t *testing.T) {
	v := seasons.Paxos()
	v.Name, v.Relaxes = "mine", []seasons.Relaxation{seasons.NoProposes}
	a := registertest.Assumptions(v, 3, 0)
	a.Tried = func(layer string, _ int) { t.Errorf("the layer %s has run", layer) }
	err := consensustest.Check(consensustest.Of(v), a)
	require.ErrorContains(t, err, "mine decides without its consensus")
}

// QuePaxa never aborts. That is a violation only for a variant that does not declare it.
func TestWithoutRounds(t *testing.T) {
	v := compose(t, quepaxa.Season())
	check := func() error {
		a := registertest.Assumptions(v, 3, 0)
		a.Seeds = 20
		a.Layers = []string{conformance.Script, conformance.Seeds, conformance.Persistence}
		return consensustest.Check(consensustest.Of(v), a)
	}
	require.NoError(t, check())
	v.Relaxes = nil
	require.Contains(t, conformance.Properties(check()), sim.ConsensusTermination)
}
