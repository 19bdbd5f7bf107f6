package killboard_test

import (
	"context"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore/setting"
	"paxon/internal/killboard"
	"paxon/internal/killboard/flawed"
)

// A composition that no random run kills has a script or a search. Packages flawed and setting play these.
func TestRareFlaws(t *testing.T) {
	searches := append(setting.FamilyFallen(), setting.LiarsFallen()...)
	for _, c := range flawed.All() {
		searched := slices.ContainsFunc(searches, func(f setting.Fallen) bool {
			if f.Variant != c.Variant.Name {
				return false
			}
			_, kept := f.Kept()
			return !f.Large || kept
		})
		require.True(t, c.Seeds > 0 || c.Script != nil || searched,
			"%s: expected seeds, a script or a search", c.Name)
	}
}

// A checker without a chance kills nothing, and says so.
func TestSurvivors(t *testing.T) {
	board, err := killboard.Run(t.Context(), killboard.Config{
		Seeds: 1, Schedules: 1, Only: "register/one-dirty",
	})
	require.NoError(t, err)
	require.Len(t, board.Survivors(), 1)
	require.Equal(t, killboard.Survived, board.Rows[0].Of("seeds").Result)
	require.Equal(t, killboard.Survived, board.Rows[0].Of("attempts").Result)
	_, found := board.Worst("seeds", false)
	require.False(t, found)
}

func TestVerdicts(t *testing.T) {
	board, err := killboard.Run(t.Context(), killboard.Config{
		Seeds: 60, Schedules: 20, Only: "forgotten-promise",
	})
	require.NoError(t, err)
	require.Len(t, board.Rows, 1)
	row := board.Rows[0]
	require.Equal(t, "register/forgotten-promise", row.ID())
	require.Equal(t, killboard.Survived, row.Of("script").Result)
	require.Equal(t, killboard.None, row.Of("progress").Result)
	for _, checker := range []string{"seeds", "persistence"} {
		v := row.Of(checker)
		require.Equal(t, killboard.Killed, v.Result)
		require.Equal(t, "RWC Read-write-commit", v.Property)
		require.Positive(t, v.After)
		require.NotEmpty(t, v.Replay)
		require.Contains(t, row.Killers(), checker)
		worst, found := board.Worst(checker, false)
		require.True(t, found)
		require.Equal(t, row.ID(), worst.ID())
		_, found = board.Worst(checker, true)
		require.False(t, found, "another checker kills it, too")
	}
}

// A composition is searched as well.
func TestExplore(t *testing.T) {
	board, err := killboard.Run(t.Context(), killboard.Config{
		Seeds: 1, Only: "composition/minority",
	})
	require.NoError(t, err)
	v := board.Rows[0].Of(killboard.Explore)
	require.Equal(t, killboard.Killed, v.Result)
	require.Less(t, v.After, 1000)
	require.NotEmpty(t, v.Replay)
}

func TestUnknown(t *testing.T) {
	_, err := killboard.Run(t.Context(), killboard.Config{Only: "nothing"})
	var unknown *killboard.UnknownError
	require.ErrorAs(t, err, &unknown)
	_, err = killboard.Run(t.Context(), killboard.Config{Part: "tob", Only: "forgotten-promise"})
	require.ErrorContains(t, err, `no broken part "forgotten-promise" in "tob"`)
}

func TestStopsWithTheContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	_, err := killboard.Run(ctx, killboard.Config{
		Part: "leader", First: true,
		Progress: func(done, all int) {
			require.LessOrEqual(t, done, all)
			cancel()
		},
	})
	require.ErrorIs(t, err, context.Canceled)
}

func TestEntries(t *testing.T) {
	seen := map[string]bool{}
	for _, e := range killboard.Entries() {
		require.False(t, seen[e.ID()], "%s is there twice", e.ID())
		seen[e.ID()] = true
		require.Contains(t, killboard.Parts(), e.Part)
		require.Regexp(t, `^[a-z0-9+-]+$`, e.Name)
		require.NotEmpty(t, e.Broken, e.ID())
		require.NotEmpty(t, e.Properties, e.ID())
	}
}

// Every trap that the design lists is there, and the figures that are wrong as printed.
func TestTrapsAreThere(t *testing.T) {
	sources := ""
	for _, e := range killboard.Entries() {
		sources += e.Source + "\n"
	}
	for trap := 1; trap <= 14; trap++ {
		require.Regexp(t, `\btrap `+strconv.Itoa(trap)+`\b`, sources)
	}
}

// The page has the entries that there are, and nothing survives on it.
func TestPage(t *testing.T) {
	page, err := os.ReadFile("board.md")
	require.NoError(t, err)
	listed := map[string]bool{}
	for _, m := range regexp.MustCompile(`(?m)^\| ([a-z]+/\S+) \|`).FindAllStringSubmatch(string(page), -1) {
		listed[m[1]] = true
	}
	for _, e := range killboard.Entries() {
		require.True(t, listed[e.ID()],
			"board.md lacks %s: docs/killboard.md has the command that writes it", e.ID())
		delete(listed, e.ID())
	}
	require.Empty(t, listed, "board.md has what is there no more")
	require.Contains(t, string(page), "no survivors")
}

func TestPropertiesAreExplained(t *testing.T) {
	page, err := os.ReadFile("../../docs/properties.md")
	require.NoError(t, err)
	for _, e := range killboard.Entries() {
		for _, p := range e.Properties {
			if !strings.Contains(string(page), "\n| "+p+" | ") {
				t.Errorf("docs/properties.md lacks %q, which %s breaks", p, e.ID())
			}
		}
	}
}
