package browser_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// The tests of this file show that the page says nothing false about a student's work, and loses none of it.

const firstTask = "story=no-failure&step=99"

// says waits until the elements of a selector have a text.
func (p *tab) says(selector, text string) {
	p.t.Helper()
	p.await(fmt.Sprintf(`[...document.querySelectorAll(%q)].some((e) => e.textContent.includes(%q))`,
		selector, text))
}

func (p *tab) hash() string { return eval[string](p, "location.hash") }

// refresh loads the present address anew.
func (p *tab) refresh() {
	p.t.Helper()
	p.do(chromedp.Reload())
	p.await(firstPicture)
}

// back presses the browser's Back button.
func (p *tab) back() {
	eval[bool](p, `new Promise((done) => {
		addEventListener("hashchange", () => done(true), {once: true});
		history.back();
	})`)
}

// sibling opens another tab of the same profile.
func (p *tab) sibling(url string) *tab {
	p.t.Helper()
	return openIn(p.ctx, p.t, p.screen, url, "")
}

func TestASearchEndsWithItsScreen(t *testing.T) {
	const broken = "run=broken/ack-before-force&level=consensus"
	// This worker never ends by itself, so the test decides when the result comes.
	p := openWith(t, laptop, site+"#"+broken, `self.Worker = class {
		postMessage() { self.worker = this }
		terminate() { this.ended = true }
	}`)
	for _, elsewhere := range []string{"story=no-failure", proposed, "map"} {
		p.visit(broken)
		p.tap("Find it for me")
		require.False(t, eval[bool](p, "Boolean(worker.ended)"))
		p.visit(elsewhere)
		require.True(t, eval[bool](p, "Boolean(worker.ended && !worker.onmessage)"), elsewhere)
	}
}

func TestOnlyASolvedTaskHasATick(t *testing.T) {
	p := openWith(t, laptop, site+"#story=no-failure&step=6",
		`localStorage["paxon.done"] ??= " decision-stays"`) // As the last release wrote it.
	at := p.find(".onward")
	for clicks := range int64(2) {
		for _, phase := range []input.DispatchMouseEventType{"mousePressed", "mouseReleased"} {
			call(p, input.DispatchMouseEvent, input.DispatchMouseEventParams{
				Type: phase, X: at.X, Y: at.Y, Button: "left", ClickCount: clicks + 1,
			})
		}
		p.appears(".story h2")
		require.Contains(t, p.text(".story h2"), "Now you")
		at = p.find("Next story")
	}
	p.tap("Show a solution", "Stories")
	require.NotContains(t, p.text("[data-story=no-failure]"), "✓")
	require.Contains(t, p.text(".stations"), "1/", "the earlier tick stays")
}

func TestTabsShareTheirProgress(t *testing.T) {
	const half = "learn=half&moves=Ann-A,Ann-B,Bob-C,Bob-D&at=question"
	first := open(t, notebook, site+"#learn=log&moves=crash-Ann,all,all,all,all&at=question")
	second := first.sibling(site + "#" + half)
	for _, p := range []*tab{second, first} {
		call(p, page.BringToFront, cdp.Empty{})
		p.appears(".answers")
		eval[bool](p, `(async () => {
			for (let n = 0; !document.querySelector(".question .main"); n++) {
				document.querySelectorAll(".answers button")[n].click();
				await `+frames+`;
			}
			return true;
		})()`)
		p.tap(".question .main")
		first.await(`localStorage["paxon.chapters"]?.includes("half")`)
	}
	first.visit("learn=end")
	first.refresh()
	first.says(".end", "You have finished 2 of 13 chapters")
	require.NotContains(t, first.text(".end"), "You have invented Paxos")
}

func TestASolvedRunSurvivesNavigation(t *testing.T) {
	p := open(t, laptop, site+"#"+firstTask)
	p.tap("[data-node=p2]", "Run until")
	solved := p.hash()
	require.Contains(t, solved, "do=", "the address has the run at once")

	p.tap("Previous sentence", "Continue")
	require.Equal(t, solved, p.hash())
	p.tap("Show a solution")
	require.Equal(t, "✓ Solved.", p.text(".solved"))
	require.Contains(t, p.link(), solved)

	p.tap("Next story")
	p.back()
	require.Equal(t, solved, p.hash())

	p.tap("Again")
	require.NotContains(t, p.hash(), "do=")
	p.refresh()
	p.tap("Your solution")
	require.Equal(t, solved, p.hash())
	require.Equal(t, "✓ Solved.", p.text(".solved"))
}

func TestAReloadKeepsTheSlideAndTheAnswer(t *testing.T) {
	p := open(t, notebook, site+"#learn=half&moves=Ann-A,Ann-B,Bob-C,Bob-D&at=question")
	p.touches(".answers :nth-child(2 of button)")
	answer := p.text(".reply")
	p.refresh()
	p.says(".reply", answer)

	p.visit(eval[string](p, `((c) => "learn=" + c.name + "&at=proof&moves=" +
		c.solution.flatMap((s) => s.moves.split(" ")))(paxonChapters.chapters.find((c) => c.proved))`))
	p.reaches(".slides .main")
	for step := 2; step < 5; step++ { // Each has another title.
		p.says(".argument", fmt.Sprint("Step ", step))
		require.Equal(t, "Next step", eval[string](p, "document.activeElement.textContent"), "the focus")
		p.press("\r")
	}
	p.refresh()
	p.says(".argument", "Step 5 of 6")

	p.visit(p.slidesOf("45", "proof"))
	p.appears(".present img")
	p.press("n ")
	slide := eval[string](p, settled)
	p.refresh()
	require.Equal(t, slide, eval[string](p, settled))
	require.Contains(t, p.text(".present"), "Notes:")
}

func TestAStoryAndAChapterResume(t *testing.T) {
	p := open(t, notebook, site+"#map")
	p.tap("Begin the story")
	p.touches(".onward")
	p.back()
	p.touches(".ways .main")
	p.says(".story h2", " 2/")

	p.tap("Learn")
	p.touches(".welcome .main")
	p.touches(".play button[data-message]")
	moved := p.hash()
	p.back()
	p.touches(".welcome .main")
	p.appears(".play")
	require.Contains(t, moved, "moves=")
	require.Equal(t, moved, p.hash())
}

func TestAReloadKeepsTheLastMoveTheAttemptAndTheAnswerOfAStory(t *testing.T) {
	p := open(t, laptop, site+"#"+firstTask)
	p.tap("[data-node=p2]", "next")
	before := p.shown()
	p.refresh()
	require.Equal(t, before, p.shown())

	p.tap("Previous sentence")
	p.refresh()
	p.tap("Continue")
	require.Equal(t, before, p.shown())

	p.visit("story=no-failure&step=3")
	p.tap("One")
	p.refresh()
	require.Contains(t, p.text(".why"), "Right.")
}

func TestTheMapPointsToTheStoryThatWasBegun(t *testing.T) {
	p := open(t, notebook, site+"#story=winter&step=2")
	p.tap("Stories", "Resume the story")
	p.says(".story h2", " 2/")
	require.Contains(t, p.hash(), "story=winter")
}
