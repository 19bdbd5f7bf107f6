package browser_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// The tests of this file show that what a user needs next is in sight.

var landscape = screen{844, 390, true}

// isInSight says whether all of an element is in the window, and nothing lies on its middle.
func (p *tab) isInSight(selector string) bool {
	p.t.Helper()
	return eval[bool](p, fmt.Sprintf(frames+`.then(() => {
		const element = document.querySelector(%q), box = element.getBoundingClientRect();
		return box.top >= 0 && box.bottom <= innerHeight &&
			element.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
	})`, selector))
}

func TestANewStepIsInSight(t *testing.T) {
	p := open(t, landscape, site+"#map")
	for n, c := range []struct{ step, news string }{
		{"story=summer&step=5", ".thought"},
		{"story=raft&step=11", ".thought"},
		{"story=raft&step=7", ".why"},
	} {
		p.visit(c.step)
		eval[bool](p, frames+".then(() => scrollTo(0, 9999)).then(() => true)")
		require.False(t, p.isInSight(".thought"), "%s scrolls", c.step)
		p.presses("Continue", "Show the answer")
		assert.True(t, p.isInSight(c.news), c.step)
		p.picture(fmt.Sprint("landscape-step-", n))
	}
}

func TestStartIsInSight(t *testing.T) {
	p := open(t, phone, site)
	for _, s := range append([]screen{phone, {667, 375, true}}, cramped...) {
		p.do(chromedp.EmulateViewport(s.width, s.height, chromedp.EmulateMobile, chromedp.EmulateTouch))
		assert.True(t, p.isInSight(".welcome .main"), "%d × %d", s.width, s.height)
		p.picture(fmt.Sprintf("start-%d-%d", s.width, s.height))
	}
}

// cutLabels lists the labels of records that leave their picture, or that a legend covers.
const cutLabels = frames + `.then(() => ` + frames + `).then(() => {
	const found = [];
	for (const record of document.querySelectorAll(".comparison .record")) {
		const box = (e) => e.getBoundingClientRect(), room = box(record.querySelector("section"));
		const meet = (a, b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
		const legends = [...record.querySelectorAll("small")].map(box);
		for (const e of record.querySelectorAll("text")) {
			const isCut = box(e).left < room.right && box(e).right > room.right + 1;
			if (isCut || legends.some((legend) => meet(legend, box(e)))) found.push(e.textContent);
		}
	}
	return found;
})`

func TestRunsSideBySideKeepTheirLabels(t *testing.T) {
	p := open(t, phone, site+"#map")
	for n, step := range []string{"story=summer&step=5", "story=raft&step=11"} {
		p.visit(step)
		for _, s := range []screen{phone, landscape, laptop} {
			p.do(chromedp.EmulateViewport(s.width, s.height, chromedp.EmulateMobile, chromedp.EmulateTouch))
			assert.Empty(t, eval[[]string](p, cutLabels), "%s at %d px", step, s.width)
			p.picture(fmt.Sprintf("sides-%d-%d", n, s.width))
		}
	}
}

// slowMachine lets the engine's time be over whenever it pauses, and notes progress that a user can reach.
const slowMachine = `self.clock = 0, performance.now = () => self.clock += 1000,
	new MutationObserver(() => { self.progressed ||= Boolean(document.querySelector("dialog progress")) })
		.observe(document, {subtree: true, childList: true}), true`

func TestALongRunIsExportedWithProgress(t *testing.T) {
	const long = "run=broken/holes-stay&level=all&events=5675&switches=start&do=crash,t1.5ms,r1,p2;" +
		"broadcast,t1.5ms,r1,p3,vY;crash,t25.5ms,r1,p3;crash,t25.5ms,r1,p1;heal,t48ms,r1&at="
	p := open(t, laptop, site+"#map")
	p.visit(long + "5675")
	eval[bool](p, slowMachine)
	file := p.export("A slide for each step: SVG", "slides.zip")
	slides, err := zip.NewReader(bytes.NewReader(file), int64(len(file)))
	require.NoError(t, err)
	require.Greater(t, len(slides.File), 5)
	require.True(t, eval[bool](p, "Boolean(self.progressed)"))

	p.visit(long + "60")
	require.Contains(t, string(p.export("The schedule: JSON", "schedule.json")), `"property"`)
}
