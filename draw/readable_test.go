package draw_test

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/stretchr/testify/require"

	"paxon/draw"
	"paxon/sim"
)

// text is a text of a document with its place, in pixels.
type text struct {
	words, class                string
	left, right, baseline, size float64
}

func (a text) overlaps(b text) bool {
	return a.left < b.right && b.left < a.right &&
		a.baseline-a.size < b.baseline && b.baseline-b.size < a.baseline
}

var fontSizes = regexp.MustCompile(`(\w+)\{[^}]*font-size:([\d.]+)px`)

// texts measures all texts of a document by its own style sheet.
func texts(t *testing.T, root element) (found []text) {
	t.Helper()
	number := func(s string) float64 {
		n, err := strconv.ParseFloat(s, 64)
		require.NoError(t, err)
		return n
	}
	zoom, sizes := root.Width/number(strings.Fields(root.View)[2]), map[string]float64{}
	var walk func(e element, x, y float64)
	walk = func(e element, x, y float64) {
		move := strings.Fields(strings.Trim(strings.TrimPrefix(e.Move, "translate"), "()"))
		if len(move) == 2 {
			x, y = x+number(move[0]), y+number(move[1])
		}
		if e.XMLName.Local == "style" {
			for _, rule := range fontSizes.FindAllStringSubmatch(e.Text, -1) {
				sizes[rule[1]] = number(rule[2]) * zoom
			}
		}
		if e.XMLName.Local == "text" && e.Text != "" {
			size := sizes["text"]
			for class := range strings.FieldsSeq(e.Class) {
				size = cmp.Or(sizes[class], size)
			}
			left, width := (x+e.X)*zoom, 0.602*size*float64(utf8.RuneCountInString(e.Text))
			if strings.HasSuffix(e.Class, " end") {
				left -= width
			}
			found = append(found, text{e.Text, e.Class, left, left + width, (y + e.Y) * zoom, size})
		}
		for _, w := range e.Within {
			walk(w, x, y)
		}
	}
	walk(root, 0, 0)
	return found
}

// requireReadable holds that all texts are large enough, on the paper, apart and free of raw bytes.
// No axis may show a time twice.
func requireReadable(t *testing.T, page []byte, least float64, where string) []text {
	t.Helper()
	require.False(t, bytes.Contains(page, []byte(`\x`)), "%s has raw bytes", where)
	root := parse(t, string(page))
	all := texts(t, root)
	for i, a := range all {
		if a.size < least-0.01 || a.left < 0 || a.right > root.Width ||
			a.baseline < a.size || a.baseline > root.Height {
			t.Fatalf("%s: %v is too small, or off the paper", where, a)
		}
		for _, b := range all[i+1:] {
			twice := a.class == "time" && a.baseline == b.baseline && a.words != "+0" &&
				strings.TrimSuffix(a.words, " ms") == strings.TrimSuffix(b.words, " ms")
			if twice || a.overlaps(b) {
				t.Fatalf("%s: %v and %v", where, a, b)
			}
		}
	}
	return all
}

// ofClass lists the texts of a class on the page of some events, from left to right.
func ofClass(t *testing.T, class string, events ...sim.TraceEvent) (words []string, lefts []float64) {
	t.Helper()
	pages, err := draw.Pages(given(events), draw.Options{NoLegend: true})
	require.NoError(t, err)
	all := requireReadable(t, pages[0], 12, class)
	slices.SortFunc(all, func(a, b text) int { return cmp.Compare(a.left, b.left) })
	for _, a := range all {
		if a.class == class {
			words, lefts = append(words, a.words), append(lefts, a.left)
		}
	}
	return words, lefts
}

func TestAbortsHaveTimes(t *testing.T) {
	words, _ := ofClass(t, "time",
		sim.TraceEvent{Nanoseconds: 16_500_000, Event: "invoke", Process: 1, Text: "read(1)"},
		sim.TraceEvent{Nanoseconds: 16_500_000, Event: "invoke", Process: 2, Text: "read(2)"},
		sim.TraceEvent{Nanoseconds: 16_500_000, Event: "return", Process: 1, Text: "read(1) abort by 3"},
		sim.TraceEvent{Nanoseconds: 16_501_000, Event: "return", Process: 2, Text: "read(2) abort by 3"},
		sim.TraceEvent{Nanoseconds: 16_501_000, Event: "violation", Text: `CV Validity: "\xc0"`})
	require.Equal(t, []string{"16.500 ms", "+0", "16.501"}, words)
}

// Causes stay left of their effects when no time passes.
func TestOneTime(t *testing.T) {
	events := []sim.TraceEvent{
		{Event: "send", From: 1, To: 2, Message: 1, Text: "READ(L1,1.p1.1)"},
		{Event: "hand", Process: 9, Text: "held"},
		{Event: "receive", From: 1, To: 2, Message: 1, Text: "READ(L1,1.p1.1)"},
		{Event: "send", From: 2, To: 1, Message: 2, Text: "ackREAD(L1,1.p1.1,0,⊥)"},
		{Event: "crash", Process: 2},
		{Event: "start", Process: 2, Incarnation: 2},
		{Event: "crash", Process: 2},
		{Event: "lost", From: 2, To: 1, Message: 2, Text: "ackREAD(L1,1.p1.1,0,⊥)", Reason: "link"},
	}
	_, sends := ofClass(t, "text-read", events...)
	words, life := ofClass(t, "text-life", events...)
	require.Equal(t, []string{"crash", "recover (2)", "crash"}, words)
	require.IsIncreasing(t, append(sends, life...))
	lanes, _ := ofClass(t, "lane", events...)
	require.Len(t, lanes, 2)
	var log strings.Builder
	require.NoError(t, draw.ShiViz(&log, given(events), nil))
	require.NotContains(t, log.String(), "held")

	slides, err := draw.Slides(given(events), draw.Options{})
	require.NoError(t, err)
	var sentences []string
	for i, s := range slides {
		sentences = append(sentences, parse(t, string(s)).Title)
		require.Equal(t, i == len(slides)-1, bytes.Contains(s, []byte(`class="lost"`)))
	}
	require.Equal(t, []string{
		"p1 sends READ 1 to p2", "p2 receives READ 1 from p1; sends ackREAD 1: ⊥ to p1",
		"p2 crashes", "p2 recovers", "p2 crashes", "ackREAD 1: ⊥ from p2 to p1 is lost",
	}, sentences)
}
