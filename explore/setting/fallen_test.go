package setting_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
)

// soon says whether a search finds its violation in a moment.
func soon(f setting.Fallen) bool { return f.Part == setting.CASPaxos && f.Choices <= 12 }

func TestFallenSoon(t *testing.T) { searchFallen(t, soon) }

// Searches of flaws find a violation after the known number of choices, and a replay shows it again. The
// first states of the same searches of the sound variants show none.
func searchFallen(t *testing.T, chosen func(f setting.Fallen) bool) {
	t.Helper()
	all := map[string]bool{}
	for _, f := range append(setting.AllFallen(), setting.FamilyFallen()...) {
		all[f.Violates] = true
		if !chosen(f) {
			continue
		}
		t.Run(strings.TrimPrefix(f.Variant, flawed.Prefix), func(t *testing.T) {
			falls(t, f)

			if f.Part == setting.CASPaxos {
				f.Variant = "paxos"
			} else {
				broken, err := flawed.ByName(f.Variant)
				require.NoError(t, err)
				require.True(t, broken.Breaks(f.Violates))
				f.Variant = broken.Sound
			}
			sound, err := f.Config()
			require.NoError(t, err)
			sound.Workers, sound.States = 2, 20_000
			r, err := explore.Run(t.Context(), sound)
			require.NoError(t, err)
			require.Nil(t, r.Violation)
			require.ErrorContains(t, f.Check(r), "nothing is violated")
		})
	}
	for _, p := range setting.CASPaxosProperties() {
		require.True(t, all[p], "%s falls nowhere", p)
	}
}

// Violations that take long to find are kept as schedules.
func TestFallenLarge(t *testing.T) {
	var names []string
	for _, f := range setting.AllFallen() {
		if !f.Large {
			continue
		}
		name := strings.TrimPrefix(f.Variant, flawed.Prefix)
		names = append(names, name)
		s, err := setting.ReadFile("../testdata/" + name + ".txt")
		require.NoError(t, err)
		require.Equal(t, f.Setting, s.Setting)
		require.Len(t, s.Choices, f.Choices)
	}
	for _, name := range names {
		setting.Falls(t, "../testdata/"+name+".txt")
	}
}

// falls checks that a search finds its violation, and that the schedule shows it again.
func falls(t *testing.T, f setting.Fallen) setting.Schedule {
	t.Helper()
	c, err := f.Config()
	require.NoError(t, err)
	c.Workers = 2
	r, err := explore.Run(t.Context(), c)
	require.NoError(t, err)
	require.NoError(t, f.Check(r))
	s := setting.Schedule{Setting: f.Setting, Violates: f.Violates, Choices: r.Schedule}
	violation, err := s.Replay(nil)
	require.NoError(t, err)
	require.Equal(t, r.Violation, violation)
	return s
}

// This schedule is as a release stored it, without the names of its messages.
func TestAReplayNamesMessagesWithoutAStringMethod(t *testing.T) {
	s, err := setting.ReadFile("../testdata/collection-by-value.txt")
	require.NoError(t, err)
	c, err := s.Setting.Config()
	require.NoError(t, err)
	at := slices.IndexFunc(s.Choices, func(line string) bool { return strings.Contains(line, " receives {") })
	require.Positive(t, at)

	_, err = explore.Replay(c, append(s.Choices[:at:at], "no such choice"), nil)
	var missing *explore.ScheduleError
	require.ErrorAs(t, err, &missing)
	choices := strings.Join(missing.Choices, "\n")
	require.NotContains(t, choices, " receives {")
	require.Regexp(t, `p2 receives \w+\(\w+:1099511627780 `, choices)
}
