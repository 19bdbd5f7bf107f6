package teach_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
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
	require.Contains(t, d.try(teach.Request{Op: "export", Text: "slides"}).Notice, "nothing has happened yet")
	d.orders("p1 proposes X")
	d.do("onward", "")
	before := d.Event
	require.Len(t, d.do("export", "slides").Files, len(d.Picture.Columns))
	d.do("unfold", "")
	require.Equal(t, before, d.Event)
}
