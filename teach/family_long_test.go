//go:build long

package teach_test

import (
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/teach"
)

func TestEveryCompositionOpensWithItsProperties(t *testing.T) {
	for _, name := range variantsOf(teach.Library{}) {
		u, err := teach.Library{}.Subject(name)
		require.NoError(t, err)
		d := open(t, atItsLevel(name))
		for _, property := range u.Variant.Properties {
			assert.True(t, slices.ContainsFunc(d.Properties, func(p teach.Property) bool {
				return p.Name == property && p.Short != property
			}), "%s: expected a sentence for %s", name, property)
		}
	}
}

func TestFamilySurvivesClicksAtEveryLevel(t *testing.T) {
	random := rand.New(rand.NewPCG(22, 0))
	for _, e := range catalog.Family() {
		require.Contains(t, teach.Library{}.Names(), e.Name)
		for _, level := range sim.Levels() {
			err := sim.NewSchedule(e.Variant, level, e.Usual(3)).Check(e.Variant)
			if e.Liars != nil && err != nil {
				assert.ErrorContains(t, err, "whose rounds are views")
				continue
			}
			if e.Name == "raft" && (level == sim.LevelRegister || level == sim.LevelConsensus) {
				assert.ErrorContains(t, err, "decides without that part")
				continue
			}
			d := open(t, e.Name+" "+string(level))
			for range sweep.Size(8, 20) {
				d.try(click(random, d.View))
			}
			assert.Nil(t, d.Fall, d.do("link", "").Link)
			for _, card := range d.Cards {
				require.True(t, len(d.do("explain", card.Name).Sections) > 0 || card.Down, e.Name)
			}
		}
	}
}
