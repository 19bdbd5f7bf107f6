package plot

import (
	"math"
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
