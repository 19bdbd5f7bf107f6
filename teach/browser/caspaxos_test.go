package browser_test

import (
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const (
	retry     = "story=cas-retry"
	newcomers = "run=caspaxos%3D3&n=5"
)

// nextUntil steps until the text of some elements has a part.
func (p *tab) nextUntil(selector, part string) {
	p.t.Helper()
	const mostSteps = 200
	for range mostSteps {
		if strings.Contains(p.text(selector), part) {
			return
		}
		p.tap("next")
		require.Empty(p.t, p.text(".notice"), "before %q", part)
	}
	require.Contains(p.t, p.text(selector), part)
}

// TestAStoryOfCASPaxos plays a story and solves its task, by mouse and by touch.
func TestAStoryOfCASPaxos(t *testing.T) {
	for _, s := range []screen{laptop, phone} {
		p := open(t, s, site+"#map")
		p.visit(retry)
		var falls string
		for !strings.Contains(p.text(".story h2"), "Now you") {
			falls += p.text(".fall")
			p.tap(".onward")
			p.rest()
		}
		require.Contains(t, falls, "exactly once")
		require.Empty(t, p.text(".solved"))

		p.tap("Append Y", "Let p2 append")
		p.tap("Act", "[aria-label^='lose: Prepare'][aria-label$='to p1']")
		p.nextUntil("[data-node=p2]", "answered")
		require.Empty(t, p.text(".solved"))
		p.tap("Act", "[aria-label^='now: Accept'][aria-label$='from p1 to p2']")
		p.nextUntil(".story", "Solved")
	}
}

// TestFreePlayOfCASPaxos chooses CASPaxos in the menu, uses its calls, and lets the page find a mistake.
func TestFreePlayOfCASPaxos(t *testing.T) {
	const buttons = "footer button"
	p := open(t, laptop, site+"#"+proposed)
	p.tap(".variant", "[data-variant=caspaxos]")
	require.NotContains(t, p.text(".free select"), "a register")

	p.tap("Act", "p1")
	require.NotContains(t, p.text("dialog button"), "grow")
	p.tap("set")
	p.nextUntil("[data-node=p1]", "answered")
	p.press("2bY" + kb.Enter)
	require.Contains(t, p.text("[data-node=p2]"), "append")
	p.tap("Act", "p2")
	require.NotContains(t, p.text("dialog button"), "read", "p2 has an open call")
	p.tap("Close")
	p.nextUntil("[data-node=p2]", "answered")
	p.tap("Act", "p3", "delete")
	p.nextUntil("[data-node=p3]", "deleted")
	p.tap("Act", "p3", "collect")
	p.nextUntil(".sentence", "REMOVED")

	p.tap(".variant", "[data-variant='caspaxos=3/empty-learner']")
	require.NotContains(t, p.text(buttons), "Find it for me")
	p.tap("Act", "p1", "grow")
	require.Empty(t, p.text(".notice"))

	p.tap(".variant", "[data-variant='caspaxos/retries-blindly']", "Find it for me")
	p.await(`document.querySelector(".fall .fallen")`)
	require.Contains(t, p.text(".fall"), "has fallen")
}

// TestCASPaxosFits looks at each step of each story of CASPaxos. TestEveryStepFits takes only some in CI.
func TestCASPaxosFits(t *testing.T) {
	for _, s := range []screen{{1366, 768, false}, {1024, 768, false}, phone} {
		found, steps := open(t, s, site+"#map").walk("^cas-")
		assert.Empty(t, found, s.width)
		require.NotZero(t, steps)
	}
}
