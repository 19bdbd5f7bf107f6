package browser_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

// flaws lists the texts below a size, the targets below 44 px, and the labels that lie on each other. The
// stage and its panels may have 13/16 of that size. A word within a sentence is no target.
func (p *tab) flaws(leastPixels int) []string {
	return eval[[]string](p, fmt.Sprintf(`((least) => {
		const found = [];
		const all = (selector) => [...document.querySelectorAll(selector)].filter((e) => e.checkVisibility());
		for (const e of all("body *:not(path, g, circle)")) {
			const drawn = e.closest(".stage, .record, .grid, .algorithm, .boards .sentence") ? 13 / 16 : 1;
			const size = parseFloat(getComputedStyle(e).fontSize);
			if (size < drawn * least - 0.1) found.push("small text: " + e.textContent);
		}
		for (const e of all("button:not(.term), a, input, select, summary, .grip, circle.target")) {
			const box = e.getBoundingClientRect();
			if (Math.min(box.width, box.height) < 43.9) found.push("small target: " + e.outerHTML);
		}
		for (const lanes of all(".past")) {
			const labels = [...lanes.querySelectorAll("text")]
				.map((e) => [e.textContent, e.getBoundingClientRect()]);
			labels.forEach(([text, a], n) => labels.slice(0, n).forEach(([other, b]) => {
				const meet = a.left < b.right && b.left < a.right && Math.abs(a.top - b.top) < least;
				if (meet) found.push(text + " lies on " + other);
			}));
		}
		if (document.documentElement.scrollWidth > %d) found.push("the page is too wide");
		return found;
	})(%d)`, p.width, leastPixels))
}

const axeFile = "../page/node_modules/axe-core/axe.min.js"

// findings lists the rules of axe-core that the page breaks, in light and in dark.
func (p *tab) findings() (all []string) {
	if eval[bool](p, "!self.axe") {
		axe, err := os.ReadFile(axeFile)
		require.NoError(p.t, err)
		eval[bool](p, string(axe)+"\n;true")
	}
	for _, scheme := range []string{"dark", "light"} {
		p.colours(scheme)
		all = append(all, eval[[]string](p, `axe.run({preload: false, resultTypes: ["violations"]})
			.then((r) => r.violations
				.map((v) => v.id + ": " + v.nodes[0].html + v.nodes[0].failureSummary))`)...)
	}
	return all
}

// TestAccessible audits states of the page, some of which need the one before. In CI, axe-core sees every
// sixth one.
func TestAccessible(t *testing.T) {
	const fallen = "run=broken/minority&level=all&do=broadcast,r1,p1,vX;broadcast,r1,p2,vY&at=60"
	for s, states := range map[screen][]string{
		laptop: {
			"run=summer&level=all&disks=3", duel + "&step=99", duel + " Presenter", fallen + " Leave",
			fallen + " all", proposed + " Act", proposed + " Stories", proposed + " Settings",
			proposed + " Labs", proposed + " Link", proposed + " Export", proposed + " Help",
			"story=decision-stays&step=4 .term", "story=no-failure&step=99 Run Hint", collision + " .message",
			"story=fast-coordinated&step=6&of=9", "story=generalized-flow&step=4&of=9",
			"story=cheap&step=6&of=10",
			fallen + " Every", fallen + " [data-lane=p1]", proposed + " More",
			newcomers + " [data-lane=p1]", newcomers + " [data-lane=p4]", newcomers + " .variant",
			retry + "&step=99 Stage",
		},
		phone: {
			duel + "&step=3", collision, "map", fallen + " Menu",
			fallen + " Every", fallen + " [data-lane=p1]",
			newcomers + " [data-lane=p1]", retry + "&step=99 Stage",
		},
	} {
		p := open(t, s, site+"#map")
		for n, state := range states {
			words := strings.Fields(state)
			p.visit(words[0])
			p.tap(words[1:]...)
			if sweep.Takes(n, 6) {
				assert.Empty(t, p.findings(), state)
			}
			assert.Empty(t, p.flaws(16), state)
		}
	}
}

// TestChecksCanFail spoils a page in each way that the checks look for.
func TestChecksCanFail(t *testing.T) {
	p := openLanes(t, laptop, site+"#"+proposed)
	eval[any](p, `document.querySelector(".tools button").style.cssText =
			"font-size: 9px; min-height: 0; color: #ddd";
		const label = document.querySelector(".past text"); label.after(label.cloneNode(true));
		document.body.style.width = "200vw"`)
	found := strings.Join(append(p.flaws(16), p.findings()...), "\n")
	for _, expected := range []string{"small text", "small target", "lies on", "too wide", "color-contrast"} {
		require.Contains(t, found, expected)
	}
}
