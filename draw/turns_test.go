package draw_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/draw"
	"paxon/sim"
)

// The trace is that of a search in which p1 appends 1; twice.
func TestAcceptsOfCASPaxosShowTheirStates(t *testing.T) {
	for _, brief := range []bool{false, true} {
		o := draw.DefaultOptions()
		o.Brief = brief
		page := drawn(t, "caspaxos", o)[0]
		var states []string
		root := parse(t, page)
		for _, label := range texts(t, root) {
			require.LessOrEqual(t, label.right, root.Width, label.words)
			if strings.HasPrefix(label.words, "accept(") {
				states = append(states, label.words[strings.LastIndex(label.words, ",")+1:])
			}
		}
		require.Equal(t, []string{`"1;|/1"@1)`, `"1;1;|/1/1"@2)`}, states)
		require.Contains(t, page, "the proposer&#39;s turn")
	}
	require.NotContains(t, drawn(t, "crash", draw.DefaultOptions())[0], "s turn")
}

// pictureOf draws events on one page.
func pictureOf(t *testing.T, all []sim.TraceEvent) string {
	t.Helper()
	events := func(yield func(sim.TraceEvent, error) bool) {
		for _, e := range all {
			if !yield(e, nil) {
				return
			}
		}
	}
	pages, err := draw.Pages(events, draw.DefaultOptions())
	require.NoError(t, err)
	return string(pages[0])
}

// Package draw has its own copy of the number of bits in a turn.
func TestTurnsOfARealRunAreShort(t *testing.T) {
	var events []sim.TraceEvent
	trace := sim.TraceTo(func(e sim.TraceEvent) { events = append(events, e) })
	caspaxostest.Hunt(caspaxostest.Ours, conformance.Assumptions{}, 1, trace)
	page := pictureOf(t, events[:200])
	require.Regexp(t, `prepare\([^)]*,1\.p\d\.1t\d,`, page)
	require.NotRegexp(t, `\.p\d\.\d{4}`, page)
}

func TestAValueThatLooksLikeATurnStays(t *testing.T) {
	page := pictureOf(t, []sim.TraceEvent{
		{Event: "start", Process: 1, Incarnation: 1},
		{Event: "broadcast", Process: 1, Text: `"1.p1.1099511627778"`},
	})
	require.Contains(t, page, "1.p1.109")
}
