package docs

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var (
	// A trap of the paper is a section. Any other is a row, with its broken parts in the last cell.
	trapSection = regexp.MustCompile(`(?ms)^### (\d+)\. .*?\n\*Shown by\*(.*?)\n\n`)
	trapRow     = regexp.MustCompile(`(?m)^\| ([A-Z]\d+) \|.*\|([^|\n]*)\|$`)
	brokenPart  = regexp.MustCompile("`([a-z]+/[^`]+)`")

	// A citation may have several names, and may go on in the next line of a comment. The first letter
	// of "trap" is left out, because an expression that begins with a literal is far quicker.
	trapCitation = regexp.MustCompile(`raps?[\s/]+[A-Z]?\d+\b((,|,? and| or| to)[\s/]+[A-Z]?\d+\b)*`)
	trapName     = regexp.MustCompile(`[A-Z]?\d+`)
)

// trapsOfPage maps each trap to the broken parts that the two pages of traps name for it.
func trapsOfPage(t *testing.T) map[string][]string {
	t.Helper()
	page := fileText(t, "traps.md") + fileText(t, "../internal/killboard/traps.md")
	traps := map[string][]string{}
	for _, form := range []*regexp.Regexp{trapSection, trapRow} {
		for _, entry := range form.FindAllStringSubmatch(page, -1) {
			_, twice := traps[entry[1]]
			require.False(t, twice, "traps.md has trap %s twice", entry[1])
			traps[entry[1]] = nil
			for _, part := range brokenPart.FindAllStringSubmatch(entry[2], -1) {
				traps[entry[1]] = append(traps[entry[1]], part[1])
			}
		}
	}
	return traps
}

// citedTraps lists the traps that a text names.
func citedTraps(text string) (names []string) {
	for _, at := range trapCitation.FindAllStringIndex(text, -1) {
		if at[0] > 0 && (text[at[0]-1] == 't' || text[at[0]-1] == 'T') {
			names = append(names, trapName.FindAllString(text[at[0]:at[1]], -1)...)
		}
	}
	return names
}

func TestCitedTraps(t *testing.T) {
	text := "Traps A2, A3 and\n// A7; trap 1: Fig. 13; a trap of 5 (trap\n// C2, docs/traps.md); wraps 64"
	require.Equal(t, []string{"A2", "A3", "A7", "1", "C2"}, citedTraps(text))
}

// Each trap names the broken parts that the kill board has for it, and no others.
func TestTrapsAndKillBoardAgree(t *testing.T) {
	board, err := os.ReadFile("../internal/killboard/board.md")
	require.NoError(t, err)
	origin := regexp.MustCompile(`(?m)^\| ([a-z]+/[^ ]+) \|[^|]*\|([^|]*)\|`)
	want := map[string][]string{}
	for _, row := range origin.FindAllStringSubmatch(string(board), -1) {
		for _, trap := range citedTraps(row[2]) {
			want[trap] = append(want[trap], row[1])
		}
	}
	require.NotEmpty(t, want)
	for trap, named := range trapsOfPage(t) {
		assert.ElementsMatch(t, want[trap], named, "the broken parts of trap %s", trap)
	}
}

// Each trap of the family has a broken version, which the kill board must find. The design of the season fast
// rules out Q30. M7, M9 and M10 have tests in package mencius.
func TestTrapsOfTheFamilyHaveBrokenVersions(t *testing.T) {
	traps, without := trapsOfPage(t), []string{"Q30", "M7", "M9", "M10"}
	for series, count := range map[string]int{"C": 6, "D": 9, "E": 7, "K": 4, "M": 10, "Q": 32} {
		for n := 1; n <= count; n++ {
			const advice = "expected a row in internal/killboard/traps.md"
			require.Contains(t, traps, series+strconv.Itoa(n), advice)
		}
		for trap, parts := range traps {
			if strings.HasPrefix(trap, series) {
				assert.Equal(t, slices.Contains(without, trap), len(parts) == 0,
					"trap %s has the broken versions %q: expected some, except for %q", trap, parts, without)
			}
		}
	}
}

// Each trap that the source or the manual cites is on the page.
func TestCitedTrapsAreOnThePage(t *testing.T) {
	traps, tree := trapsOfPage(t), os.DirFS("..")
	require.NoError(t, fs.WalkDir(tree, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && slices.Contains([]string{".git", "node_modules"}, entry.Name()):
			return fs.SkipDir
		case entry.IsDir() || !slices.Contains([]string{".go", ".md", ".yaml", ".story"}, path.Ext(name)):
			return nil
		}
		text, err := fs.ReadFile(tree, name)
		for _, trap := range citedTraps(string(text)) {
			_, found := traps[trap]
			assert.True(t, found, "%s cites trap %s: expected an entry in a traps.md", name, trap)
		}
		return err
	}))
}
