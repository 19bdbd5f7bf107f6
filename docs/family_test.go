package docs

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/seasons/catalog"
	"paxon/sim/flawed"
)

// family has the seasons of the paper, and then the others.
func family() []string {
	return strings.Fields("winter spring summer fall quorums=n-1:2 multi two-votes votes roles thrifty " +
		"told hash first-round fast generalized lease cheap vertical grant mencius")
}

func TestFamilyEdits(t *testing.T) {
	page, err := os.ReadFile("family.md")
	require.NoError(t, err)
	for _, season := range append(family(), "byzantine") {
		v, err := catalog.ByName(season)
		require.NoError(t, err)
		name, _, _ := strings.Cut(season, "=")
		row := fmt.Sprintf("| %#q | %s |", name, map[bool]string{true: "yes", false: "no"}[v.Fixed == ""])
		require.True(t, strings.Contains(string(page), row), "expected in family.md: %s", row)
	}
}

// The page lists exactly the pairs of seasons that are refused.
func TestFamilyCombinations(t *testing.T) {
	page, err := os.ReadFile("family.md")
	require.NoError(t, err)
	all := family()
	var table strings.Builder
	for _, one := range all[4:] {
		var excluded []string
		for _, other := range all {
			if _, err := catalog.ByName(one + "+" + other); err != nil && other != one {
				name, _, _ := strings.Cut(other, "=")
				excluded = append(excluded, name)
			}
		}
		name, _, _ := strings.Cut(one, "=")
		fmt.Fprintf(&table, "| `%s` | %s |\n", name, strings.Join(excluded, ", "))
	}
	require.True(t, strings.Contains(string(page), table.String()), "expected in family.md:\n%s", &table)
}

func TestByzantineCombinesWithFallAlone(t *testing.T) {
	for _, other := range family() {
		_, err := catalog.ByName("byzantine+" + other)
		require.Equal(t, other == "fall", err == nil, other)
	}
}

// Each trap has a broken composition, except Q30, which the design of the season fast rules out.
func TestFamilyTraps(t *testing.T) {
	page, err := os.ReadFile("family.md")
	require.NoError(t, err)
	traps := strings.Fields("C1 C2 C3 C4 V1 V2 V3 V4 V5 V6 V7 M1 M2 M3 M4 M5 D1 D2 D3 D4")
	for q := 1; q <= 32; q++ {
		traps = append(traps, fmt.Sprint("Q", q))
	}
	for _, trap := range traps {
		row := regexp.MustCompile("(?m)^\\| " + trap + "\\b.*\\| `(.*)` \\|$")
		rows := row.FindAllStringSubmatch(string(page), -1)
		require.Equal(t, trap != "Q30", len(rows) > 0, trap)
		for _, found := range rows {
			for name := range strings.SplitSeq(found[1], "`, `") {
				c, err := flawed.ByName(name)
				require.NoError(t, err)
				require.Regexp(t, trap+`\b`, c.Source, name)
			}
		}
	}
}
