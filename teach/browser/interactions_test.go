package browser_test

import (
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

// Runs to begin with.
const (
	proposing = "run=paxos&level=consensus&do=call,r1,p1,mpropose,k1,vX"
	proposed  = proposing + "&at=2" // Two READs and an fsync are in flight.
	promised  = proposing + "&at=4"
	led       = "run=paxos&level=all&at=28"
	duel      = "story=duelling-proposers"
)

func taps(names ...string) func(*tab) { return func(p *tab) { p.tap(names...) } }
func keys(keys string) func(*tab)     { return func(p *tab) { p.press(keys) } }

func drags(name string, x, y float64) func(*tab) {
	return func(p *tab) { p.drag(name, point{x, y}) }
}

func holdNext(p *tab) {
	at, before := p.find("next"), p.text(".sentence")
	p.pointer(down, at)
	p.await("document.querySelector('.sentence').textContent != `" + before + "`")
	p.pointer(up, at)
}

func dragToNextLane(p *tab) {
	p.drag(".lane:nth-child(2)",
		point{0, eval[float64](p, `document.querySelector(".lanes").clientHeight / 3`)})
}

// TestInteractions does each interaction by mouse, by touch on a phone, and by key.
// CI takes every second interaction, and the devices take turns.
func TestInteractions(t *testing.T) {
	const (
		p1, p2       = "[data-lane=p1]", "[data-lane=p2]"
		next, enter  = kb.ArrowDown, kb.Enter
		said, listed = ".sentence", ".what"
	)
	interactions := []struct {
		name, from      string
		pointer, key    func(*tab)
		where, expected string
	}{
		{"next", proposed, taps("next"), keys(kb.ArrowRight), said, "p2 receives READ 1"},
		{"back", promised, taps("◀ back"), keys(kb.ArrowLeft), said, "p2 receives READ 1"},
		{
			"next sentence", duel, taps(".onward", ".onward"), keys(" " + kb.PageDown),
			".story h2", " 3/",
		},
		{
			"sentence before", duel + "&step=3", taps("Previous sentence", "Previous sentence"),
			func(p *tab) { p.shift(" "); p.press(kb.PageUp) }, ".story h2", " 1/",
		},
		{"onward", proposed, holdNext, keys(kb.End), said, "decides X"},
		{"to an event", promised, taps("[data-event='3']"), keys("3g"), ".time", "event 3 "},
		{"to the beginning", promised, drags(".now .target", -150, 0), keys(kb.Home), ".time", "event 0 "},
		{
			"far on", proposed + "&events=24", taps(".time input"),
			func(p *tab) { p.shift(kb.ArrowRight) }, ".time", "event 12 ",
		},
		{
			"choose", proposed, taps("now: READ 1 from p1 to p3"), keys(next + next + enter), said,
			"p3 receives",
		},
		{
			"reorder", proposed, drags(".grip", 0, 52), func(p *tab) { p.press(next); p.shift(next) },
			listed, "to p3|READ 1 from p1 to p2",
		},
		{"lose", proposed, taps("lose"), keys(next + "l"), said, "to p2 is lost"},
		{
			"double", proposed, taps("More", "again"), keys(next + "d"), listed,
			"promised 1|READ 1 from p1 to p2",
		},
		{
			"delay", proposed, taps("More", "later", "next"), keys(next + "h" + kb.ArrowRight), said,
			"p3 receives",
		},
		{"crash", proposed, taps(p1, "crash", "none"), keys("1c" + enter), p1, "down▣ empty"},
		{"crash and keep", proposed, taps(p1, "crash", "all"), keys("1c\t" + enter), p1, "down▣ promised 1"},
		{"recover", proposed, taps(p2, "crash", p2, "recover"), keys("2cr"), said, "p2 recovers"},
		{"cut a link", proposed, dragToNextLane, keys("xp2 > p3" + enter), said, "The link p2 to p3 is cut"},
		{"partition", proposed, taps(p2, "cut links", "cut"), keys("2x" + enter), p2, "✂ p1 p3"},
		{"fsync", proposed, taps("now: p1's fsync"), keys(kb.ArrowUp + enter), said, "p1 has fsynced"},
		{"stall", proposed, taps("later: p1's fsync"), keys(kb.ArrowUp + "h"), listed, "held: p1's fsync"},
		{"timer", led, taps("now: p3's time-out"), keys(next + enter), said, "p3's time-out for p1 is due"},
		{"propose", proposed, taps(p2, "propose"), keys("2b" + enter), said, "p2 proposes Y in round 2"},
		{
			"write", "run=paxos&level=register", taps(p2, "write"), keys("2b" + enter), said,
			"p2 writes X in round 1",
		},
		{
			"read", "run=paxos&level=register", taps(p2, "read"), keys("2b\t\t\t" + enter), said,
			"p2 reads in round 1",
		},
		{"broadcast", led, taps(p2, "broadcast"), keys("2bX y" + enter), said, "p2 broadcasts X"},
		{"elect", led, taps(p2, "elect p2"), keys("2" + enter + "\t\t\t\t\t\t\t" + enter), p2, "leads"},
		{
			"fork", promised, taps("◀ back", "lose"), keys(kb.ArrowLeft + next + "l"), ".branches",
			"your runwhat if READ",
		},
		{"why a property", proposed, taps("✓ agreement"), keys("?"), "dialog", "No two processes decide"},
		{"why a message", proposed, taps(".badge"), keys(next + "?"), "dialog", "a promise to reject"},
		{"why a value", proposed, taps(".square"), keys("1?"), "dialog", "L1proposedX"},
	}
	screens := []screen{laptop, phone, laptop}
	for turn, device := range []string{"mouse", "touch", "key"} {
		t.Run(device, func(t *testing.T) {
			p := openLanes(t, screens[turn], site+"#map")
			for n, i := range interactions {
				if !sweep.Takes(n+2*turn, 2*len(screens)) {
					continue
				}
				t.Run(i.name, func(t *testing.T) {
					p.t = t
					p.visit(i.from)
					p.press(kb.Escape)
					require.NotContains(t, p.text(i.where), i.expected)
					if device == "key" {
						i.key(p)
					} else {
						i.pointer(p)
					}
					require.Contains(t, p.text(i.where), i.expected, p.text(".notice"))
				})
			}
		})
	}
}

func TestSettingsAreRemembered(t *testing.T) {
	p := openLanes(t, laptop, site+"#"+proposed)
	const look = `((s) => [s.fontSize, s.backgroundColor])(getComputedStyle(document.documentElement))`
	before := eval[[]string](p, look)
	p.tap("Settings")
	p.do(chromedp.Focus(chromedp.CSS("[aria-label=Words]")))
	p.press(kb.ArrowDown)
	p.tap("A+", "Light or dark", "Close")
	p.press(" ") // It must not press the button that was clicked last.
	p.await(`location.hash.includes("at=3")`)
	p.do(chromedp.Reload())
	p.await(firstPicture)
	require.Contains(t, p.text(".sentence"), "p2 receives Prepare 1")
	after := eval[[]string](p, look)
	require.Greater(t, after[0], before[0])
	require.NotEqual(t, before[1], after[1])
}
