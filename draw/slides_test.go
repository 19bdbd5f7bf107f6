package draw_test

import (
	"bytes"
	"fmt"
	"iter"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/internal/harness/figures"
	"paxon/process"
	"paxon/register"
	"paxon/sim"
	"paxon/sim/tell"
)

// requireSlides holds that each slide is readable, and that its labels move only together.
func requireSlides(
	t *testing.T, events func() iter.Seq2[sim.TraceEvent, error], o draw.Options, name string,
) {
	t.Helper()
	slides, err := draw.Slides(events(), o)
	require.NoError(t, err, name)
	var before []text
	for i, s := range slides {
		where := fmt.Sprintf("%s, slide %d", name, i+1)
		require.True(t, bytes.Contains(s, []byte(`width="1920" height="1080"`)), where)
		now := slices.DeleteFunc(requireReadable(t, s, 27, where), func(a text) bool {
			fixed := slices.Contains([]string{"title", "subtitle", "sentence", "lane"}, a.class)
			return fixed || strings.HasPrefix(a.words, "…")
		})
		if i > 0 {
			shift := origin(t, s) - origin(t, slides[i-1])
			for _, a := range before {
				require.True(t, a.left+shift < 190 || slices.ContainsFunc(now, func(b text) bool {
					return a.words == b.words && a.baseline == b.baseline &&
						math.Abs(a.left+shift-b.left) < 0.5
				}), "%s: %v has moved", where, a)
			}
		}
		before = now
	}
	last, err := draw.Slide(events(), o)
	require.NoError(t, err)
	require.Equal(t, slides[len(slides)-1], last)
}

// origin is the left end of the diagram on a slide, in pixels.
func origin(t *testing.T, slide []byte) (x float64) {
	t.Helper()
	_, err := fmt.Sscanf(string(slide[bytes.LastIndex(slide, []byte("translate(")):]), "translate(%f", &x)
	require.NoError(t, err)
	return 3 * x
}

func TestSlidesOfFigures(t *testing.T) {
	for _, f := range figures.All() {
		run, err := f.Play()
		require.NoError(t, err)
		o := draw.DefaultOptions()
		o.Title, o.Words = f.Title, tell.Lamport
		requireSlides(t, func() iter.Seq2[sim.TraceEvent, error] {
			return sim.ReadTrace(bytes.NewReader(run.Trace), f.Name)
		}, o, f.Name)
	}
}

func TestLimitsOfSlides(t *testing.T) {
	var long, wide []sim.TraceEvent
	for i := range draw.MaxSlides + 1 {
		long = append(long,
			sim.TraceEvent{Nanoseconds: int64(i), Event: "broadcast", Process: 1, Text: `"m"`})
		wide = append(wide, sim.TraceEvent{Event: "start", Process: process.ID(i + 1)})
	}
	_, err := draw.Slides(given(long), draw.Options{})
	require.EqualError(t, err,
		"501 steps: expected at most 500 for slides; select a time before 500ns")
	_, err = draw.Slides(given(long), draw.Options{Instances: []register.Instance{1}})
	require.EqualError(t, err, "instance 1: the trace has no instances: expected a selection by time")
	delivery := sim.TraceEvent{Nanoseconds: 999, Event: "deliver", Process: 1, Instance: 1, Text: "[]"}
	_, err = draw.Slides(given(append(long, delivery)), draw.Options{})
	require.ErrorContains(t, err, "select an instance, or a time before 500ns")
	last, err := draw.Slide(given(long), draw.Options{})
	require.NoError(t, err)
	require.Equal(t, "p1 broadcasts m", parse(t, string(last)).Title)
	_, err = draw.Slide(given(wide), draw.Options{})
	require.ErrorContains(t, err, "501 lanes do not fit")
	empty, err := draw.Slide(given(wide[:3]), draw.Options{})
	require.NoError(t, err)
	require.Len(t, requireReadable(t, empty, 27, "empty lanes"), 3)
}
