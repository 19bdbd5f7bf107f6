package roles_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/process"
	"paxon/quorum"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/roles"
	"paxon/sim"
	"paxon/sim/costs"
	"paxon/tob"
)

// variant returns a composition and its number of processes.
func variant(t *testing.T, name string) (v seasons.Variant, processes int) {
	t.Helper()
	v, err := catalog.ByName(name)
	require.NoError(t, err)
	processes = v.Roles.Processes(0)
	require.NoError(t, v.Check(processes))
	return v, processes
}

func TestCast(t *testing.T) {
	v, _ := variant(t, "roles=c.lap.a")
	assert.Equal(t, "roles=c.pal.a", v.Name)
	require.ErrorContains(t, v.Check(4), "with 4 processes: expected 3")
	for cast, text := range map[string]string{
		"": `p1 has the roles ""`, "pal..a": `p2 has the roles ""`, "pal.aa": `p2 has the roles "aa"`,
		"pal.x": `p2 has the roles "x"`, "c.pa": "a role is missing", "al": "a role is missing",
	} {
		_, err := roles.Season(cast)
		assert.ErrorContains(t, err, text)
	}
}

func TestFaulty(t *testing.T) {
	for _, c := range []struct {
		name       string
		up         []process.ID
		progresses bool
	}{
		{"roles", []process.ID{2, 3, 4, 7}, true},
		{"roles", []process.ID{1, 3, 4, 5, 6, 7}, false},  // No proposer.
		{"roles", []process.ID{1, 2, 3, 6, 7}, false},     // One acceptor.
		{"roles=p.p.a.l", []process.ID{1, 2, 3}, false},   // No learner.
		{"roles=p.p.a.l.l", []process.ID{1, 3, 4}, false}, // Half of the keepers.
		{"roles=pa.p.l.l", []process.ID{1, 4}, true},      // The same without a remote acceptor.
		{"quorums=3:1+roles", []process.ID{1, 2, 3, 4, 6, 7}, false},
	} {
		v, n := variant(t, c.name)
		assert.Equal(t, c.progresses, v.Progresses(quorum.Processes(n), c.up), "%s %v", c.name, c.up)
	}
}

func TestCosts(t *testing.T) {
	basic := func(a, l int) int { return 1 + 4*a + a*l + l }
	multi := func(a, l int) int { return 1 + 2*a + a*l + l }
	for _, c := range []struct {
		name                                 string
		learned, responded, messages, forced int
	}{
		{"roles+votes", 5, 6, basic(3, 2), 6},
		{"roles=c.p.a.a.a.a.a.l.l.l+votes", 5, 6, basic(5, 3), 10},
		{"multi+roles+votes", 3, 4, multi(3, 2), 3},
		{"multi+roles=c.p.a.a.a.a.a.l.l.l+votes", 3, 4, multi(5, 3), 5},
		{"roles", 6, 7, 1 + 4*3 + 2*2, 6},
		{"multi+roles", 4, 5, 1 + 2*3 + 2*2, 3},
		{"multi+roles=c.pal.pal.pal", 4, 4, 1 + 3*2 + 1, 3},
	} {
		v, n := variant(t, c.name)
		got, err := costs.Count(costs.Config{Variant: v, Processes: n, Window: 1})
		require.NoError(t, err, c.name)
		assert.Equal(t, []int{c.learned, c.responded}, []int{got.Elsewhere.Steps, got.Delivery.Steps}, c.name)
		assert.InDelta(t, c.messages, got.Messages, 0, c.name)
		assert.InDelta(t, c.forced, got.Forced, 0, c.name)
	}
}

// In a search with heartbeats an acceptor forgets, and a client gets its outcome by ASK alone.
func TestSearchAsksAndReleases(t *testing.T) {
	v, n := variant(t, "roles=c.pl.a")
	m := explore.Broadcast(v, explore.BroadcastBounds{
		Processes: n, Broadcasts: []int{1}, Elections: []int{1, 1}, Beats: []int{0, 2},
		Rounds: 1, Instances: 1,
	})
	m.Lost = func(m process.Message) bool {
		response, ok := m.(tob.Response)
		return ok && len(response.Standings) == 0
	}
	forgets := explore.Mark{Name: "p3 forgets", Seen: func(o sim.Observation, _ bool) bool {
		return o.Process == 3 && o.String() == "releases(below L2)"
	}}
	m.Sometimes = append(m.Sometimes, forgets)
	c := explore.Config{Model: m, Reductions: explore.AllReductions(), Workers: 1}
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	assert.Nil(t, r.Violation)
	assert.Empty(t, r.Never)
}

// An adversary may also elect processes that are no proposers.
func TestSessions(t *testing.T) {
	v, n := variant(t, "roles=c.p.p.a.a.a.l")
	for _, level := range sim.Levels() {
		for seed := range uint64(15) {
			s := sim.NewSchedule(v, level, n).Open(v, nil)
			adversary := sim.NewAdversary(s, seed)
			for range 80 {
				adversary.Move()
			}
			require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHeal}))
			require.Nil(t, s.Finish().Violation, "level %s, seed %d", level, seed)
		}
	}
}
