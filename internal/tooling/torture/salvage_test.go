package torture

import (
	"context"
	"io"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/register"
	"paxon/seasons"
)

func TestSurvivorHasNoDamagedFile(t *testing.T) {
	r := newRound(Config{Variant: seasons.Paxos()})
	r.members = []*member{{id: 1, scarred: true}, {id: 2}, {id: 3, scarred: true}, {id: 4, gone: true}}
	for seed := range uint64(8) {
		e := &ending{witness: newWitness(r, 0), random: rand.New(rand.NewPCG(seed, 0))}
		e.chooseSurvivor()
		require.EqualValues(t, 2, e.survivor.id)
		require.Equal(t, []process.ID{1, 3}, idsOf(e.others))
	}
}

func TestWhichRoundsEndInSalvage(t *testing.T) {
	seeds := func(v seasons.Variant, faults ...Kind) (ending []uint64) {
		config := Config{
			Variant: v, Faults: faults, Files: func(process.ID) Files { return Files{} },
			Restore: func(context.Context, *Config, io.Reader) error { return nil },
			Salvage: func(context.Context, process.ID, io.Writer) (register.Instance, error) {
				return 0, nil
			},
		}
		for config.Seed = 1; config.Seed <= 6; config.Seed++ {
			if newRound(config).endsInSalvage() {
				ending = append(ending, config.Seed)
			}
		}
		return ending
	}
	require.Equal(t, []uint64{1, 2, 4, 5}, seeds(seasons.Paxos(), Kinds()...))
	require.Equal(t, []uint64{1, 2, 4, 5}, seeds(seasons.Paxos(), machineKinds()...))
	require.Len(t, seeds(seasons.Paxos(), Salvage), 6)
	require.Empty(t, seeds(seasons.Paxos(), Kill))
	require.Empty(t, seeds(seasons.CrashStop(), Kinds()...))
}
