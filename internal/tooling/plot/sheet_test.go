package plot

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSheetCheck(t *testing.T) {
	for want, change := range map[string]func(*Sheet){
		"0 rows":      func(s *Sheet) { s.Rows = nil },
		"panels of r": func(s *Sheet) { s.Columns = append(s.Columns, "d") },
		"range of r":  func(s *Sheet) { s.Rows[0].To = 0 },
		"step of r":   func(s *Sheet) { s.Rows[0].Panels[0].Steps[0].Y = math.NaN() },
	} {
		s := Sheet{
			Columns: []string{"c"}, Top: 1,
			Rows: []Row{{Name: "r", To: 1, Panels: []Panel{{Steps: []Step{{To: 1, Y: 1}}}}}},
		}
		require.NoError(t, s.Check())
		change(&s)
		require.ErrorContains(t, Style{}.SaveSheet(t.TempDir(), "sheet", s), want)
	}
}

func TestAStepDoesNotHideABand(t *testing.T) {
	panel := Panel{Steps: []Step{{To: 1, Y: 1}}, Band: [2]float64{0.5, 0.6}}
	page, err := Style{}.laySheet(Sheet{
		Columns: []string{"c"}, Top: 1, Rows: []Row{{To: 1, Panels: []Panel{panel}}},
	})
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, page.svg(&out))
	require.Regexp(t, `(?s)fill:#0072B2.*fill:#F8BEB4`, out.String())
}

func TestRoundTicks(t *testing.T) {
	require.Equal(t, []float64{0, 1, 2}, roundTicks(3))
	require.InDeltaSlice(t, []float64{0, 0.2, 0.4}, roundTicks(0.5), 1e-9)
	require.InDeltaSlice(t, []float64{0, 0.5}, roundTicks(1.01), 1e-9)
}

func TestASheetGrowsUntilItsTextsFit(t *testing.T) {
	sheet := func(name, note string, columns int) Sheet {
		row := Row{From: -0.1, To: 0.5, Panels: slices.Repeat([]Panel{{Note: note}}, columns)}
		return Sheet{Columns: slices.Repeat([]string{name}, columns), Top: 1, Rows: []Row{row}}
	}
	column := Style{Width: 3.3}
	for name, s := range map[string]Sheet{
		"names": sheet("hashicorp/raft", "", 5),
		"notes": sheet("a", "rate × 0.50, 2 changes", 2),
		"ticks": sheet("a", "", 8),
	} {
		page, err := column.laySheet(s)
		require.NoError(t, err)
		require.Greater(t, page.width, column.width(), name)
		var out strings.Builder
		require.NoError(t, page.svg(&out))
		ends := map[string]float64{} // Of the last text in each line.
		text := regexp.MustCompile(`<text textLength="(.*?)".*? x="(.*?)" y="(.*?)"`)
		for _, found := range text.FindAllStringSubmatch(out.String(), -1) {
			var length, x float64
			_, err := fmt.Sscan(found[1]+" "+found[2], &length, &x)
			require.NoError(t, err)
			require.GreaterOrEqual(t, x, ends[found[3]], name)
			require.LessOrEqual(t, x+length, float64(page.width), name)
			ends[found[3]] = x + length
		}
		require.NotEmpty(t, ends)
	}
	page, err := column.laySheet(sheet("Paxon", "25 ms", 2))
	require.NoError(t, err)
	require.Equal(t, column.width(), page.width)
}
