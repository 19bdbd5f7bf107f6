package tabletest_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/killboard/brokentable"
	"paxon/internal/tooling/tabletest"
	"paxon/process"
	"paxon/seasons/table"
)

func TestFewRandomRuns(t *testing.T) { randomRuns(t, 50) }

func randomRuns(t *testing.T, seeds uint64) {
	t.Helper()
	var sum tabletest.Marks
	for seed := range seeds {
		m, failure := tabletest.Random(tabletest.Change{}, seed)
		require.Nil(t, failure)
		sum = tabletest.Marks{
			Drops: sum.Drops + m.Drops, Skips: sum.Skips + m.Skips,
			Revokes: sum.Revokes + m.Revokes, Tears: sum.Tears + m.Tears,
		}
	}
	require.Greater(t, min(sum.Drops, sum.Skips, sum.Revokes, sum.Tears), int(seeds), "%+v", sum)
}

func TestFirstScene(t *testing.T) { searchScenes(t, tabletest.Scenes()[:1]) }

func searchScenes(t *testing.T, scenes []tabletest.Scene) {
	t.Helper()
	states := map[string]int{
		"lap": 3009, "change": 6692, "change-in-full-rings": 1793,
		"lap-two-crashes": 17244, "change-and-lap": 6300, "return": 27702, "two-changes": 25310,
	}
	for _, scene := range scenes {
		r := tabletest.Search(tabletest.Change{}, scene, 0)
		require.Nil(t, r.Failure)
		require.False(t, r.Cut)
		assert.Equal(t, states[scene.Name], r.States, scene.Name)
		assert.Positive(t, r.Marks.Skips+r.Marks.Revokes, scene.Name)
	}
	require.True(t, tabletest.Search(tabletest.Change{}, scenes[0], 10).Cut)
}

// The kill board has the random runs find all broken logs.
func TestSearchFindsTraps(t *testing.T) {
	for name, scene := range map[string]int{
		"counter-first": 0, "overwrites-first": 0, "copy-unchecked": 0,
		"votes-across-promise": 1, "accepts-first": 1,
	} {
		parts := brokentable.Parts()
		p := parts[slices.IndexFunc(parts, func(p brokentable.Part) bool { return p.Name == name })]
		failure := tabletest.Search(p.Change, tabletest.Scenes()[scene], 0).Failure
		require.NotNil(t, failure, name)
		require.True(t, p.Breaks(failure.Property), "%s: %v", name, failure)
		require.Contains(t, failure.Replay, "p1 appends and stores")
	}
}

// rewriting changes the value of each store of a counter.
func rewriting(counter int, change func(v uint64) uint64) tabletest.Change {
	return tabletest.Change{Stores: func(stores []tabletest.Store) []tabletest.Store {
		for i, s := range stores {
			if s.Sets(counter) {
				stores[i].Value = change(s.Value)
			}
		}
		return stores
	}}
}

// deaf sees no release of another process.
type deaf struct{ process.Rows }

func (d deaf) Load(p process.ID, counter int) uint64 {
	if counter == table.Released && p != d.Self() {
		return 0
	}
	return d.Rows.Load(p, counter)
}

// TB1 and TB2 fail for the broken logs. These changes show that the other checks can fail.
func TestEachPropertyCanFail(t *testing.T) {
	for property, change := range map[string]tabletest.Change{
		tabletest.Growth:   rewriting(table.Released, func(v uint64) uint64 { return v % 16 }),
		tabletest.Kept:     rewriting(table.First, func(v uint64) uint64 { return v + 1000 }),
		tabletest.Progress: {Loads: func(r process.Rows) process.Rows { return deaf{r} }},
	} {
		err := tabletest.Check(change, conformance.Assumptions{
			Layers: []string{conformance.Seeds}, Seeds: 20, Until: []string{property},
		})
		require.Contains(t, conformance.Properties(err), property)
	}
}
