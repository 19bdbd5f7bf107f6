package browser_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// presented names the slide, the step of a story, or the plans.
const presented = `(() => {
	const slide = document.querySelector(".present img")?.alt;
	return slide ?? document.querySelector("#banner-title, #teach-plans")?.textContent ?? "";
})()`

// settled waits until the page has drawn the effect of a key, also if that was a new address.
const settled = `(async () => {
	do await new Promise((done) => setTimeout(() => requestAnimationFrame(() => setTimeout(done))));
	while (document.querySelector(".busy, .loading") || !` + presented + `);
	return ` + presented + `;
})()`

// click presses a key until a lecture is over, and returns its screens.
func (p *tab) click(key string) (screens []string) {
	p.t.Helper()
	const mostPresses = 120
	for range mostPresses {
		screen := eval[string](p, settled)
		if screen == "A plan" {
			return slices.Compact(screens)
		}
		screens = append(screens, screen)
		p.press(key)
	}
	require.Fail(p.t, "the lecture is stuck", "at %q", screens[len(screens)-1])
	return nil
}

func TestEachKeyOfAClickerReachesAllScreens(t *testing.T) {
	const part = "teach&part=%d&lecture=45&presenter=1"
	p := open(t, notebook, site+"#story=no-failure")
	last := eval[int](p, `paxonContent.lectures.find((l) => l.name === "45").parts.length`)
	var all []string
	for _, keys := range [][2]string{
		{kb.PageDown, kb.PageUp}, {kb.ArrowRight, kb.ArrowLeft}, {kb.ArrowDown, kb.ArrowUp},
	} {
		p.visit(fmt.Sprintf(part, 1))
		forwards := p.click(keys[0])
		if all == nil {
			all = forwards
		}
		require.Greater(t, len(forwards), 30)
		require.Equal(t, all, forwards)

		p.visit(fmt.Sprintf(part, last) + "&slide=last")
		backwards := p.click(keys[1])
		slices.Reverse(backwards)
		require.Equal(t, all, backwards)
	}
}

func TestArrowsStepByEventsOutsideALectureAndAfterAnIntervention(t *testing.T) {
	const task = "story=no-failure&step=99"
	p := open(t, notebook, site+"#"+task)
	for _, options := range []string{"", "&lecture=45&presenter=1"} {
		p.visit(task + options)
		screen := eval[string](p, settled)
		p.press("2c")
		crashed := p.shown()
		p.press(kb.ArrowLeft)
		require.Equal(t, screen, eval[string](p, settled))
		require.NotEqual(t, crashed, p.shown())
	}
}
