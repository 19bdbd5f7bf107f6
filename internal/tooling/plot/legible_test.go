package plot_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/plot"
)

// looks are the strokes and shapes of a picture without places, by the name of the series before it.
func looks(t *testing.T, p plot.Picture) map[string]bool {
	t.Helper()
	places := regexp.MustCompile(`[0-9.-]+,[0-9.-]+`)
	all := map[string]bool{}
	before, _, _ := strings.Cut(svg(t, p), ">end<")
	for part := range strings.SplitSeq(before, "</text>") {
		paths := strings.Join(regexp.MustCompile(`<path[^>]*>`).FindAllString(part, -1), "")
		all[places.ReplaceAllString(paths, "")] = true
	}
	return all
}

func TestL3SixteenLinesAreDifferentInTheLegend(t *testing.T) {
	const series = 16
	lines := plot.Picture{}
	for i := range series {
		name := fmt.Sprint("n", i)
		if i == series-1 {
			name = "end"
		}
		lines.Lines = append(lines.Lines, plot.Line{Name: name, Points: []plot.Point{plot.At(1, 1)}})
	}
	require.Len(t, looks(t, lines), series)
}

func TestL3ALogarithmicAxisHasTwoLabels(t *testing.T) {
	label := regexp.MustCompile(`>([0-9.]+[kMG]?)</text>`)
	for _, y := range []float64{1, 3, 213e3, 9.99e5} {
		for _, x := range [][]float64{{5}, {64, 65}, {1, 8192}} {
			p := plot.Picture{X: plot.Axis{Log: true}, Y: plot.Axis{Log: true}, Lines: []plot.Line{{}}}
			for _, at := range x {
				p.X.Ticks = append(p.X.Ticks, at)
				p.Lines[0].Points = append(p.Lines[0].Points, plot.At(at, y))
			}
			require.GreaterOrEqual(t, len(label.FindAllString(svg(t, p), -1)), 4, "%v %v", x, y)
		}
	}
}

// A viewer without Liberation Sans may take a wider font, such as DejaVu Sans.
func TestL3TextsFitInAnyFont(t *testing.T) {
	p := lines()
	p.Conditions = strings.Repeat("a <text of conditions ", 30)
	picture, right := svg(t, p), 0.
	texts := regexp.MustCompile(`<text textLength="(.*?)" lengthAdjust="spacingAndGlyphs" x="(.*?)"`).
		FindAllStringSubmatch(picture, -1)
	require.Len(t, texts, strings.Count(picture, "</text>"))
	for _, text := range texts {
		var width, x float64
		_, err := fmt.Sscan(text[1]+" "+text[2], &width, &x)
		require.NoError(t, err)
		right = max(right, x+width)
	}
	require.InDelta(t, 580, right, 20, "the picture is 600 wide")
}

func TestLongNamesOfGroupsStandBesideTheirBars(t *testing.T) {
	p := groups()
	require.Contains(t, svg(t, p), "rotate(90)", "the label of the values")
	p.Groups = []string{strings.Repeat("a long name ", 6), strings.Repeat("another name ", 6)}
	require.NotContains(t, svg(t, p), "rotate(90)")
}

func TestBarsOfNothing(t *testing.T) {
	for _, log := range []bool{false, true} {
		svg(t, plot.Picture{
			Y: plot.Axis{Log: log}, Groups: []string{"none"}, Bars: []plot.Bars{{Values: []plot.Value{{}}}},
		})
	}
}

func TestAPercentSignStaysWithItsNumber(t *testing.T) {
	p := lines()
	p.Conditions = strings.Repeat("90 %, ", 100)
	for _, pad := range []string{"", "ii", "iiii", "iiiiii"} {
		p.Title = pad + strings.Repeat(" 90 %", 40)
		require.NotContains(t, svg(t, p), ">%")
	}
}
