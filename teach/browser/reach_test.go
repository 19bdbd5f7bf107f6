package browser_test

import (
	_ "embed"
	"fmt"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

//go:embed unreachable.js
var unreachable string

var (
	sideways = screen{800, 360, true}
	// cramped has a phone that is upright, a laptop with toolbars, and two phones on their sides.
	cramped = []screen{smallPhone, {1366, 625, true}, {844, 390, true}, sideways}
)

func (p *tab) unreachable() []string {
	p.t.Helper()
	return eval[[]string](p, frames+".then(() => "+frames+").then("+unreachable+")")
}

// reachesAll checks the present screen in each cramped size, and stays in the last one.
func (p *tab) reachesAll(name string) {
	p.t.Helper()
	for _, s := range cramped {
		p.do(chromedp.EmulateViewport(s.width, s.height, chromedp.EmulateMobile, chromedp.EmulateTouch))
		assert.Empty(p.t, p.unreachable(), "%s at %d × %d", name, s.width, s.height)
		assert.Empty(p.t, eval[[]string](p, coveredCards), "%s at %d × %d", name, s.width, s.height)
	}
}

func TestEachControlOfATaskCanBeTapped(t *testing.T) {
	p := open(t, sideways, site+"#map")
	all := eval[[]string](p, "paxonContent.stories.map((s) => s.name)")
	for _, name := range sweep.Sample(all, storyStride) {
		p.visit("story=" + name + "&step=99")
		p.reachesAll(name)
		p.picture("sideways-" + name)
		p.find(".stage")
		p.picture("sideways-" + name + "-stage")
	}
}

// TestEachControlOfAChapterCanBeTapped plays each chapter on a phone on its side, and checks all sizes before
// each tap. CI takes the first chapter and the last.
func TestEachControlOfAChapterCanBeTapped(t *testing.T) {
	p := open(t, sideways, site)
	p.reachesAll("the first screen")
	all := p.chapters()
	for _, c := range sweep.Sample(all, len(all)-1) {
		p.visit("learn=" + c.Name)
		use := func(selector string) {
			p.appears(selector)
			p.pause()
			p.reachesAll(fmt.Sprint(c.Name, ", before ", selector))
			p.tap(selector)
		}
		p.learn(c, use, func(screen string) { p.picture("sideways-learn-" + c.Name + "-" + screen) })
	}
}

func TestWhatCannotBeTappedIsFound(t *testing.T) {
	p := open(t, laptop, site+"#"+firstTask)
	eval[bool](p, frames+`.then(() => {
		document.querySelector("footer").style.cssText = "position: fixed; inset: 30% 0 0";
		document.querySelector(".record").style.maxHeight = "2em";
		return true;
	})`)
	require.Subset(t, p.unreachable(), []string{"Zoom in", "the record is squeezed"})
}

func TestTheButtonsOfASlideStayInTheWindow(t *testing.T) {
	p := open(t, netbook, site+"#teach")
	p.visit(p.slidesOf("90", "proof") + "&notes=1")
	p.appears(".present img")
	bottom := eval[float64](p, `document.querySelector(".present img").decode().then(() => `+frames+`)
		.then(() => document.querySelector(".present .main").getBoundingClientRect().bottom)`)
	require.LessOrEqual(t, bottom, float64(p.height))
}
