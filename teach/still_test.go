package teach_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/internal/tooling/scene"
	"paxon/internal/tooling/slide"
	"paxon/teach"
	"paxon/teach/stories"
)

func TestAStoryHasASlideForEachSentence(t *testing.T) {
	d := load(t, "story=a", homework())
	files := d.do("export", "slides").Files
	require.Len(t, files, 2)
	require.Equal(t, d.do("export", "slide").Files[0].Text, files[0].Text)
	require.Contains(t, files[1].Text, ">Two.<")
	require.Contains(t, files[1].Text, ">decided<", "a slide has the state")
}

func TestAFreeRunHasASlideForEachStep(t *testing.T) {
	d := open(t, "crash-stop consensus")
	for _, kind := range []string{"slides", "diagram"} {
		require.Contains(t, d.try(teach.Request{Op: "export", Text: kind}).Notice, "nothing has happened yet")
	}
	d.orders("p1 proposes X")
	d.do("onward", "")
	before := d.Event
	require.Len(t, d.do("export", "slides").Files, len(d.Picture.Columns))
	d.do("unfold", "")
	require.Equal(t, before, d.Event)
}

// wordsOn is the text of a slide.
func wordsOn(f teach.File) string {
	return strings.Join(strings.Fields(regexp.MustCompile(`<[^>]*>`).ReplaceAllString(f.Text, " ")), " ")
}

// found opens the run that "Find it for me" finds. Agreement falls in it, after another property.
func found(t *testing.T) *desk {
	t.Helper()
	d := open(t, "broken/ack-before-force consensus")
	d.do("adopt", d.do("hunt", d.do("link", "").Link).Link)
	return d
}

func TestASlideStatesTheVerdictOnceThereIsOne(t *testing.T) {
	d := found(t)
	slides := d.do("export", "slides").Files
	require.NotContains(t, wordsOn(slides[0]), "has fallen")
	require.Contains(t, wordsOn(slides[len(slides)-1]), "agreement has fallen")
	require.Contains(t, wordsOn(d.do("export", "slide").Files[0]), "agreement has fallen")

	slides = atStep(t, "ack-before-force", 1).do("export", "slides").Files
	require.NotContains(t, wordsOn(slides[0]), "has fallen")
	require.Contains(t, fmt.Sprint(slides), "has fallen")
}

func TestASingleSlideShowsTheCrashThatIsTheCause(t *testing.T) {
	const early, late = 2, 14
	s := scene.Still{
		Scene: scene.Scene{Nodes: []scene.Actor{{Name: "p1"}}}, From: late, Now: late,
		Turns: []scene.Turn{
			{Column: early, Node: "p1", Kind: "crash"}, {Column: 9, Node: "p1", Kind: "call"},
		},
	}
	crossed := func(s scene.Still) bool {
		return slices.ContainsFunc(slide.Of(s).Shapes, func(shape slide.Shape) bool {
			return shape.Stroke == slide.Bad && len(shape.Points) > 0
		})
	}
	require.False(t, crossed(s))
	s.Verdict, s.Cause = "It has fallen.", early
	require.True(t, crossed(s))

	all, err := stories.All()
	require.NoError(t, err)
	n := slices.IndexFunc(all, func(s teach.Story) bool { return s.Name == "ack-before-force" })
	stills, err := teach.Library{}.Stills(all[n], "")
	require.NoError(t, err)
	s = stills[slices.IndexFunc(stills, func(s scene.Still) bool { return s.Verdict != "" })]
	require.Contains(t, s.Turns, scene.Turn{Column: s.Cause, Node: "p2", Kind: "crash"})
}
