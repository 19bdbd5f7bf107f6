package winter

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

func ids(n int) []process.ID {
	var all []process.ID
	for p := range n {
		all = append(all, process.ID(p+1))
	}
	return all
}

// Fig. 15, lines 12 and 23: max(n_f + 1, n − n_f − |R|).
func TestFig15Threshold(t *testing.T) {
	for _, c := range []struct{ processes, faulty, recovered, want int }{
		{1, 0, 0, 1},
		{3, 0, 0, 3},
		{3, 0, 1, 2},
		{3, 1, 0, 2},
		{3, 1, 1, 2},
		{5, 1, 0, 4},
		{5, 1, 1, 3},
		{5, 1, 2, 2},
		{5, 1, 3, 2},
		{7, 2, 1, 4},
		{7, Most, 0, 4},
		{7, Most, 3, 4},
	} {
		rule := threshold{faulty: c.faulty, restarts: map[process.ID]process.Incarnation{}, life: firstLives}
		members := ids(c.processes)
		for _, p := range members[c.processes-c.recovered:] {
			require.True(t, rule.restarted(p, 2))
			require.False(t, rule.restarted(p, 2), "R has grown already")
		}
		rule.restarted(99, 2) // It is no member.
		for _, reading := range []bool{true, false} {
			require.False(t, rule.enough(1, reading, members, members[:c.want-1]), "%+v", c)
			require.True(t, rule.enough(1, reading, members, members[:c.want]), "%+v", c)
		}
	}
}

// The claim in the comment of threshold, for all sizes up to nine: two sets of processes that each have the
// threshold share one. The earlier set is outside R, and has lost only processes that crashed after its
// attempt began.
func TestThresholdsMeet(t *testing.T) {
	for n := 1; n <= 9; n++ {
		for faulty := 0; faulty < n; faulty++ {
			for crashed := range n + 1 {
				for known := range crashed + 1 {
					earlier := needed(n, faulty, known) - (crashed - known)
					// R of the later one can be as large as all that crashed.
					later := needed(n, faulty, crashed)
					if later <= n-crashed {
						require.Greater(t, earlier+later, n-crashed,
							"n=%d n_f=%d crashed=%d |R|=%d", n, faulty, crashed, known)
					}
				}
			}
		}
	}
}

// needed finds the threshold of the rule.
func needed(n, faulty, recovered int) int {
	rule := threshold{faulty: faulty, restarts: map[process.ID]process.Incarnation{}, life: firstLives}
	for p := range recovered {
		rule.restarted(process.ID(p+1), 2)
	}
	for size := 1; ; size++ {
		if rule.enough(1, true, ids(n), ids(size)) {
			return size
		}
	}
}

// One of n − n_f members never crashes.
func TestInstancesAreHeldOnceAllButTheFaultyHaveDeliveredThem(t *testing.T) {
	for lacking, want := range []bool{true, true, false, false} {
		progress := func(p process.ID) omega.Progress {
			if int(p) <= lacking {
				return omega.Progress{Next: 6}
			}
			return omega.Progress{Next: 7}
		}
		require.Equal(t, want, hold(1)(ids(5), progress, 7), lacking)
	}
}

func TestACrashLoopBeginsOnlyOneNewAttempt(t *testing.T) {
	heard := process.Incarnation(2)
	c := configure(seasons.Host{
		Configurations: tob.Founding(1, tob.Homeless(ids(3)), seasons.DefaultOptions().Limits),
		Heard:          func(process.ID) process.Incarnation { return heard },
		Ordered:        func(process.ID) bool { return true },
	}, 1, register.Config{}, Most)
	require.True(t, c.Anew(3))
	heard++
	require.False(t, c.Anew(3), "p3 is in R already")
	require.True(t, c.Anew(2))
}

func TestAProcessCountsAgainInTheLifeThatItsConfigurationNames(t *testing.T) {
	for life, want := range map[process.Incarnation]bool{1: true, 2: false} {
		rule := threshold{faulty: 1, restarts: map[process.ID]process.Incarnation{5: 2}}
		rule.life = func(register.Instance, process.ID) process.Incarnation { return life }
		require.Equal(t, want, rule.enough(1, true, ids(5), ids(3)), life)
	}
}

func TestASecondLifeNeedsConfigurationsAndIncarnations(t *testing.T) {
	c, heard := tob.Joining(1, tob.Limits{}), func(process.ID) process.Incarnation { return 1 }
	require.True(t, revives(seasons.Host{Configurations: c, Heard: heard}))
	require.False(t, revives(seasons.Host{Configurations: c}))
	require.False(t, revives(seasons.Host{Heard: heard}))
}
