package plot_test

import (
	"bytes"
	"encoding/csv"
	"image/png"
	"math"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/plot"
)

func TestCSVHasValuesWithTheirUnits(t *testing.T) {
	p := lines()
	p.Marks = []plot.Mark{{Name: "p1 killed", X: 70}}
	for _, c := range []struct {
		picture plot.Picture
		want    [][]string
	}{
		{p, [][]string{
			{"series", "messages on their way", "messages/s", "low", "high"},
			{"fall+spring", "1", "3000", "2900", "3100"},
			{"fall+spring", "64", "100000", "70000", "120000"},
			{"fall+spring", "1024", "1000000", "", ""},
			{"fall+spring", "8192", "1900000", "", ""},
			{"paxos", "1", "2000", "", ""},
			{"paxos", "64", "70000", "", ""},
			{"p1 killed", "70", "", "", ""},
		}},
		{groups(), [][]string{
			{"series", "group", "ratio", "low", "high"},
			{"etcd/raft", "C = 1", "1.3", "1.2", "1.4"},
			{"etcd/raft", "C = 64", "2.1", "", ""},
			{"dragonboat", "C = 1", "3.3", "", ""},
		}},
	} {
		var out bytes.Buffer
		require.NoError(t, c.picture.CSV(&out))
		rows, err := csv.NewReader(&out).ReadAll()
		require.NoError(t, err)
		require.Equal(t, c.want, rows)
	}
}

func TestStyleWithoutTitleLeavesItToTheCaption(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, plot.Style{Width: 3.3, NoTitle: true}.Save(dir, "column", lines()))
	picture, err := os.ReadFile(filepath.Join(dir, "column.svg"))
	require.NoError(t, err)
	require.Contains(t, string(picture), `width="237.6pt"`)
	caption, err := os.ReadFile(filepath.Join(dir, "column.txt"))
	require.NoError(t, err)
	require.Equal(t, lines().Title+"\n"+lines().Conditions+"\n", string(caption))
	require.NotContains(t, string(picture), "Throughput by")
	require.NotContains(t, string(picture), "128 B")
	data, err := os.ReadFile(filepath.Join(dir, "column.png"))
	require.NoError(t, err)
	image, err := png.Decode(bytes.NewReader(data))
	require.NoError(t, err)
	require.InDelta(t, 1600, image.Bounds().Dx(), 3, "sharp in print")
}

func TestNarrowPicturesAreHigherForTheirLegend(t *testing.T) {
	height := func(p plot.Picture) int {
		dir := t.TempDir()
		require.NoError(t, plot.Style{Width: 3.3}.Save(dir, "column", p))
		file, err := os.Open(filepath.Join(dir, "column.png"))
		require.NoError(t, err)
		config, err := png.DecodeConfig(file)
		require.NoError(t, err)
		require.NoError(t, file.Close())
		return config.Height
	}
	few := lines()
	many := lines()
	many.Lines[0].Name = "a name that needs more than one line in the legend of a column, and its own row"
	require.Greater(t, height(many), height(few))
}

func TestWidthsThatNoPictureHas(t *testing.T) {
	for _, width := range []float64{-1, 0.1, 2.4, 21, math.NaN(), math.Inf(1)} {
		var wrong *plot.WidthError
		require.ErrorAs(t, plot.Style{Width: width}.Save(t.TempDir(), "x", lines()), &wrong)
		require.ErrorContains(t, wrong, "expected 2.5 to 20 inches")
	}
}

func TestMarksHaveTheirNamesInThePicture(t *testing.T) {
	p := lines()
	p.Marks = []plot.Mark{{Name: "p1 killed", X: 70}, {Name: "p1 restarted", X: 80}, {Name: "end", X: 9000}}
	for _, m := range p.Marks {
		require.Contains(t, svg(t, p), m.Name)
	}
}

func TestNamesAreNoFormulas(t *testing.T) {
	p := plot.Picture{
		Title: "t", Groups: []string{"=1+1"},
		Bars: []plot.Bars{{Name: "@A1", Values: []plot.Value{{Y: 1}}}},
	}
	p.Y.Label = "+y"
	var out strings.Builder
	require.NoError(t, p.CSV(&out))
	require.Equal(t, "series,group,'+y,low,high\n'@A1,'=1+1,1,,\n", out.String())
}
