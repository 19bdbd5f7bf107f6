// Package flows_test plays the stories of README.md. It draws their runs, and compares their arrows with
// the tables in testdata.
package flows_test

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/sim"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/stories"
)

var rewrite = flag.Bool("rewrite", false, "draw the flows anew")

// flow is a story with the table of its arrows.
type flow struct {
	teach.Story
	table string
}

func tableFile(story string) string { return "testdata/" + story + ".txt" }

// flows finds the story of each section that has a picture.
func flows(t *testing.T) (all []flow) {
	t.Helper()
	page, err := os.ReadFile("README.md")
	require.NoError(t, err)
	known, err := stories.All()
	require.NoError(t, err)
	for section := range strings.SplitSeq(string(page), "\n#") {
		if _, rest, found := strings.Cut(section, "!["); found {
			_, rest, _ = strings.Cut(rest, "](")
			name, _, _ := strings.Cut(rest, ".svg")
			n := slices.IndexFunc(known, func(s teach.Story) bool { return s.Name == name })
			require.GreaterOrEqual(t, n, 0, "no story draws %s.svg", name)
			table, err := os.ReadFile(tableFile(name))
			require.NoError(t, err)
			all = append(all, flow{known[n], string(table)})
		}
	}
	return all
}

// play gives the trace of a story's last run. If the first step of that run jumps, it only sets the flow up,
// and is left out.
func (f flow) play(t *testing.T) (trace []sim.TraceEvent, variant string) {
	t.Helper()
	scenes, err := teach.Library{}.Stage(f.Story)
	require.NoError(t, err, "if the change is meant, edit that step in teach/stories/shelf/%s", f.Name)
	if f.Steps[len(scenes)-1].Heading == "The question" { // It may have a run of its own.
		scenes = scenes[:len(scenes)-1]
	}
	r, first := scenes[len(scenes)-1].Run, 1
	begin := slices.IndexFunc(scenes, func(s teach.Scene) bool { return s.Run == r })
	require.Empty(t, r.Session().Fallen())
	if slices.Contains(f.Steps[begin].Orders, "jump") {
		first = scenes[begin].To + 1
	}
	trace = slices.Clone(r.Of(0))
	for event := first; event <= r.At(); event++ {
		trace = append(trace, r.Of(event)...)
	}
	if variant = r.Session().Schedule().Variant; strings.HasPrefix(variant, "generalized") {
		trace = slices.DeleteFunc(trace, ofPositions)
	}
	return withoutLinks(trace), variant
}

func picture(t *testing.T, trace []sim.TraceEvent, title string) []byte {
	t.Helper()
	o := draw.Options{
		Title: title, Width: 1340, Brief: true, NoLegend: true, Words: tell.Lamport,
		Without: append(draw.DefaultWithout(), draw.Operations, draw.Leaders),
	}
	pages, err := draw.Pages(func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range trace {
			if !yield(e, nil) {
				return
			}
		}
	}, o)
	require.NoError(t, err)
	return pages[0]
}

func TestFlows(t *testing.T) {
	var drawn, tables []string
	for _, f := range flows(t) {
		file := f.Name + ".svg"
		drawn = append(drawn, file)
		tables = append(tables, tableFile(f.Name))
		t.Run(f.Name, func(t *testing.T) {
			trace, variant := f.play(t)
			svg := picture(t, trace, variant)
			if *rewrite {
				require.NoError(t, os.WriteFile(file, svg, 0o644))
			}
			require.NoError(t, compare(f.table, trace),
				"if the change is meant, edit %s and README.md, or the steps in teach/stories/shelf/%s",
				tableFile(f.Name), f.Name)
			was, err := os.ReadFile(file)
			require.NoError(t, err)
			require.True(t, bytes.Equal(was, svg), "%s is out of date: bash .ci/renew", file)
		})
	}
	files, err := filepath.Glob("*.svg")
	require.NoError(t, err)
	require.ElementsMatch(t, drawn, files)
	files, err = filepath.Glob(tableFile("*"))
	require.NoError(t, err)
	require.ElementsMatch(t, tables, files)
}

func TestAWrongTableFails(t *testing.T) {
	f := flows(t)[0]
	trace, _ := f.play(t)
	require.NoError(t, compare(f.table, trace))
	for _, lie := range [][2]string{
		{"Prepare", "Accept"},
		{"Accept: X", "Accept: Y"},
		{"Prepare", "Prepare: X"},
		{"| p6 p7", "| p6"},
		{"| p6 p7", "| p5 p6 p7"},
		{"RESPONSE", "# RESPONSE"},
	} {
		require.Error(t, compare(strings.Replace(f.table, lie[0], lie[1], 1), trace), lie[1])
	}
}
