package teach_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// until goes on by columns, up to one whose sentence has a text.
func (d *desk) until(text string) {
	d.t.Helper()
	for !strings.Contains(d.Sentence, text) {
		d.do("next", "")
	}
}

func TestALiarIsMarked(t *testing.T) {
	d := open(t, "byzantine+fall all", "p1 tells p4 Y", "p1 broadcasts X")
	d.until("convicts p1")
	require.True(t, d.Lies)
	for n, card := range d.Cards {
		require.Equal(t, n == 0, card.Liar)
	}
	require.Equal(t, "vote v1: X", d.Cards[2].Copy)
	require.Equal(t, "vote v1: Y", d.Cards[3].Copy)
	require.True(t, slices.ContainsFunc(d.Picture.Bars, func(b teach.Bar) bool { return b.Kind == "liar" }))
	for _, a := range d.Picture.Arrows {
		require.Equal(t, a.From == 1 && a.To == 4, a.Kind == "lie", a)
	}
	sections := d.do("explain", "p4").Sections
	views := sections[slices.IndexFunc(sections, func(s teach.Section) bool { return s.Title == "Views" })]
	require.Equal(t, [][]string{{"p1", "v1", "yes"}, {"p2", "v1", "no"}}, views.Rows[:2])
	require.Contains(t, d.do("export", "slide").Files[0].Text, "(a lie)")
}

// TestDigestsKeepTheirNames goes back, which replays without a trace, and on by another way.
func TestDigestsKeepTheirNames(t *testing.T) {
	d := open(t, "byzantine all", "p4 tells all W", "p1 broadcasts X")
	d.until("sends VERIFY v1: W")
	d.do("back", "")
	d.orders("lose VERIFY X")
	d.until("p2 receives VERIFY v1: W")
	d.until("sends ACCEPTED v1: X")
	other := load(t, d.do("link", "").Link, teach.Content{})
	require.Equal(t, d.Cards, other.Cards)
}

func TestTooManyLiarsAreRefused(t *testing.T) {
	lie := teach.Request{Op: "order", Text: "p2 tells all W"}
	require.Contains(t, open(t, "byzantine all", "p1 tells all W").try(lie).Notice, "2 of 4 processes lie")
	require.Contains(t, open(t, "paxos all").try(lie).Notice, "paxos assumes that no process lies")
}
