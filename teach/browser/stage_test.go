package browser_test

import (
	_ "embed"
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

const collision = "story=fast-coordinated&step=4&of=9"

//go:embed misfits.js
var misfits string

// walk goes through the stories whose names match, and lists the misfits of each step. It counts the steps.
func (p *tab) walk(names string) (found []string, steps int) {
	result := eval[struct {
		Found []string
		Steps int
	}](p, fmt.Sprintf(`(async (misfits) => {
		const key = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", {key, bubbles: true}));
		const result = {Found: [], Steps: 0};
		for (const {name, steps} of paxonContent.stories.filter((s) => RegExp(%q).test(s.name))) {
			await new Promise((done) => {
				addEventListener("hashchange", done, {once: true});
				location.hash = "story=" + name;
			});
			for (let n = 1; n <= steps.length + 1; n++, result.Steps++, key("PageDown")) {
				await new Promise((done) => setTimeout(done)); // The page shows by now whether it is busy.
				await %[2]s;
				key("a");
				await %[3]s;
				await %[3]s;
				const heading = document.querySelector(".story h2").textContent;
				const found = heading.includes(" " + n + "/") ? misfits() : ["the page is at " + heading];
				result.Found.push(...found.map((text) => name + ", step " + n + ": " + text));
			}
		}
		return result;
	})(%[4]s)`, names, resting, frames, misfits))
	return result.Found, result.Steps
}

// TestEveryStepFits looks at each step of each story, with the answer to its question. CI takes other
// stories for each width.
func TestEveryStepFits(t *testing.T) {
	p := open(t, laptop, site+"#map")
	all := eval[[]string](p, "paxonContent.stories.map((s) => s.name)")
	for turn, width := range []int64{1366, 1024} {
		offset := turn + 1 // TestStories has the offset 0.
		var names []string
		for index, name := range all {
			if sweep.Takes(index+offset, storyStride) {
				names = append(names, name)
			}
		}
		p.do(chromedp.EmulateViewport(width, 768))
		found, steps := p.walk("^(" + strings.Join(names, "|") + ")$")
		assert.Empty(t, found, width)
		require.Greater(t, steps, sweep.Size(20, 500))
	}
}

// TestMisfitsAreFound spoils a page in each way that misfits.js looks for.
func TestMisfitsAreFound(t *testing.T) {
	p := open(t, laptop, site+"#"+collision)
	eval[any](p, frames+`.then(() => {
		const spoil = (selector, style) => Object.assign(document.querySelector(selector).style, style);
		spoil("[data-message] .chip", {padding: "30em"});
		spoil(".record svg", {left: "-2000px"});
		spoil(".record", {maxHeight: "3em", translate: "0 20em"});
		spoil(".algorithm", {height: "99em"});
		spoil("body", {height: "200vh"});
		return true;
	})`)
	found := strings.Join(eval[[]string](p, "("+misfits+")()"), "\n")
	for _, expected := range []string{
		"page scrolls", "leaves the stage", "lies on", "out of sight", "squeezed", "covers", "panels scroll",
	} {
		require.Contains(t, found, expected)
	}
}

// TestFamilyOnAPhone shows that no node or message of the most crowded stories covers another.
// CI takes one story.
func TestFamilyOnAPhone(t *testing.T) {
	p := open(t, phone, site+"#map")
	crowded := []string{"byzantine-flow", "fast-coordinated", "generalized-flow", "cheap"}
	found, steps := p.walk("^(" + strings.Join(sweep.Sample(crowded, len(crowded)), "|") + ")$")
	assert.Empty(t, found)
	require.Greater(t, steps, sweep.Size(5, 30))
}

// enter puts the focus on each element, as Tab would, and presses Enter.
func (p *tab) enter(selectors ...string) {
	for _, selector := range selectors {
		eval[bool](p, frames)
		p.press("\t")
		p.do(chromedp.Focus(chromedp.CSS(selector)))
		p.press(kb.Enter)
	}
}

// TestStage does each interaction of the stage by mouse, by touch on a phone, and by key.
// In CI, the devices take turns.
func TestStage(t *testing.T) {
	const (
		p2, message = "[data-node=p2]", "[data-message]"
		task        = "story=no-failure&step=99"
		next        = ".transport button:nth-child(2)"
	)
	interactions := []struct {
		name, from      string
		targets         []string
		where, expected string
	}{
		{"deliver", proposed, []string{message}, "[data-node=p2]", "promised 1"},
		{"lose", proposed, []string{".lose"}, ".sentence", "Prepare 1 from p1 to p2 is lost"},
		{"crash", proposed, []string{p2}, p2, "crashed"},
		{"restart", proposed, []string{p2, p2}, ".sentence", "p2 recovers"},
		{"one of a broadcast", collision, []string{message, "[aria-label^=lose]"}, ".sentence", "is lost"},
		{"a word", collision, []string{".thought .term"}, ".meaning", "competing values"},
		{"a question is not passed", collision, []string{".onward"}, ".why", "The answer: "},
		{"give work", "run=paxos&level=consensus", []string{".work"}, "[data-node=p1]", "X"},
		{"a goal is spoiled", task, []string{next}, ".spoiler", "p2 receives Prepare 1 from p1"},
		{"a hint", task, []string{"[data-hint]"}, ".story", "Hint:"},
		{"a solution", task, []string{".story .quiet"}, ".story", "A solution:"},
		{"the map", "map", []string{".station:nth-child(2) button", "[data-story]"}, ".story h2", " 1/"},
	}
	screens := []screen{laptop, phone, laptop}
	for turn, device := range []string{"mouse", "touch", "key"} {
		t.Run(device, func(t *testing.T) {
			p := open(t, screens[turn], site+"#map")
			for n, i := range interactions {
				if !sweep.Takes(n+turn, len(screens)) {
					continue
				}
				t.Run(i.name, func(t *testing.T) {
					p.t = t
					p.visit(i.from)
					require.NotContains(t, p.text(i.where), i.expected)
					if device == "key" {
						p.enter(i.targets...)
					} else {
						p.tap(i.targets...)
					}
					p.await(fmt.Sprintf("document.querySelector(%q)", i.where))
					require.Contains(t, p.text(i.where), i.expected, p.text(".notice"))
				})
			}
		})
	}
}

// TestTask spoils a task, begins again and solves it. The map then has a tick.
func TestTask(t *testing.T) {
	p := open(t, laptop, site+"#story=no-failure&step=99")
	p.tap("Run until")
	require.Contains(t, p.text(".spoiled"), "p2 receives")
	require.Equal(t, "Again", p.text("button.main"))
	p.tap("Again")
	require.Empty(t, p.text(".spoiled, .met"))
	p.tap("[data-node=p2]", "Run until")
	require.Contains(t, p.text(".solved"), "Solved")
	require.Equal(t, "Next story", p.text("button.main"))
	p.tap("Stories")
	require.Contains(t, p.text("[data-story=no-failure]"), "✓")
}

// TestMotion shows that a step plays to its end by itself, and that its messages travel unless the reader
// asks for reduced motion.
func TestMotion(t *testing.T) {
	p := openWith(t, laptop, site+"#map", `localStorage["paxon.speed"] = "4";
		new MutationObserver(() => { // An animation's events need a frame, and a busy machine skips some.
			for (const a of document.getAnimations()) {
				self.left ||= a.animationName === "leave";
				self.arrived ||= a.transitionProperty && a.effect.target.matches(".arrived");
				// Without frames the departure never ends, and then no transition of its properties begins.
				if (a.animationName === "leave") a.finish(), getComputedStyle(a.effect.target).opacity;
			}
		}).observe(document, {subtree: true, childList: true, attributes: true})`)
	const ended = `document.querySelector("[aria-label='Play again']")`
	p.visit("story=fast-coordinated&step=5&of=9")
	end := p.shown()
	p.tap("Play again")
	p.await(ended)
	require.Equal(t, end, p.shown())
	require.False(t, eval[bool](p, "Boolean(self.left || self.arrived)"))

	// The page hears of the change some frames later, and before this listener does.
	eval[bool](p, `self.motion = matchMedia("(prefers-reduced-motion: reduce)");
		motion.onchange = () => { self.changed = true }; true`)
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-reduced-motion", Value: "no-preference"},
	}})
	p.await("self.changed")
	p.visit("story=fast-coordinated&step=1")
	p.await(ended)
	require.Equal(t, "true true", eval[string](p, "`${self.left} ${self.arrived}`"), "left, arrived")
}

// TestRecord zooms and scrolls the record, and goes to one of its columns.
func TestRecord(t *testing.T) {
	p := open(t, laptop, site+"#story=fast-coordinated&step=5&of=9")
	const hidden = `((e) => e.scrollWidth - e.clientWidth)(document.querySelector(".record section"))`
	before := eval[int](p, frames+".then(() => "+hidden+")")
	p.tap("Zoom in", "Zoom in")
	require.Greater(t, eval[int](p, hidden), before)
	p.tap("Zoom out", "Zoom out", ".delay:nth-child(2) text")
	require.Contains(t, p.text(".sentence"), "receives OFFER")
}

// TestLongRun shows that the page stays alive while it runs 100,000 events, and that Stop ends them.
func TestLongRun(t *testing.T) {
	p := open(t, laptop, site+"#map")
	require.True(t, eval[bool](p, `new Promise((done) => {
		new MutationObserver((_, observer) => {
			const stop = document.querySelector(".busy button");
			if (!stop || document.querySelector(".busy progress").value < 5000) return;
			observer.disconnect();
			setTimeout(() => done(stop.click() ?? true));
		}).observe(document.body, {subtree: true, childList: true, characterData: true});
		location.hash = "run=fall+spring&level=all&n=9&do=broadcast,r1,p1,vX&events=100000&at=100000";
	})`))
	p.rest()
	require.Contains(t, p.text(".notice"), "stopped at event")
	require.NotContains(t, p.text(".time"), "event 100000")
	require.Contains(t, p.text("[data-node=p9]"), "X")
}

// A rule that a small window hides must stay within reach.
func TestAButtonShowsAllRules(t *testing.T) {
	const shown = `[...document.querySelectorAll(".algorithm li")].filter((e) => e.offsetHeight).length`
	const lit = `[...document.querySelectorAll(".algorithm .running")].filter((e) => e.offsetHeight).length`
	for _, c := range []struct {
		step          string
		width, height int64
	}{
		{"generalized-flow&step=5", 1280, 640},
		{"byzantine-failure&step=5", 1366, 650}, // The role that acts has too many rules by itself.
		{"figure-19&step=7", 1280, 560},         // Even its marked rules are too many.
	} {
		t.Run(c.step, func(t *testing.T) {
			p := open(t, laptop, site+"#story="+c.step)
			p.do(chromedp.EmulateViewport(c.width, c.height))
			eval[bool](p, frames)
			all := eval[int](p, `document.querySelectorAll(".algorithm li").length`)
			require.Less(t, eval[int](p, shown), all)
			require.NotZero(t, eval[int](p, lit))
			p.enter(".unfold")
			eval[bool](p, frames)
			require.Equal(t, all, eval[int](p, shown))
		})
	}
}
