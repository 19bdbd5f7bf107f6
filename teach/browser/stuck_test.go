package browser_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

func TestATaskThatCannotBeWonOffersAgain(t *testing.T) {
	p := open(t, laptop, site+"#story=highest-round&step=99")
	p.tap("Run until")
	require.Contains(t, p.text(".dead-end"), "can no longer solve the task. Y is decided")
	require.Equal(t, "Again", p.text("button.main"))

	p.visit("story=decision-stays&step=99")
	p.tap("next", "◀ back", "◀ back", "[data-node=p2]")
	require.Contains(t, p.text(".dead-end"), "before the point where the task begins")
	p.tap("Again")
	require.Empty(t, p.text(".dead-end"))
}

// TestAKeyDeliversAllMessages presses only Enter, until p1 waits for a timer.
func TestAKeyDeliversAllMessages(t *testing.T) {
	p := open(t, laptop, site+"#"+retry+"&step=99")
	p.tap("Append Y", "Let p2 append")
	p.enter("button[data-message]")
	const focus = frames + `.then(() => document.activeElement.matches(%q))`
	for presses := 0; eval[bool](p, fmt.Sprintf(focus, "[data-message]")); presses++ {
		require.Less(t, presses, 100)
		require.Contains(t, p.text(".gestures"), "Tap a message")
		p.press(kb.Enter)
	}
	require.True(t, eval[bool](p, fmt.Sprintf(focus, ".transport .next")))
	require.Equal(t, "No message is in flight. Press “next” to let time pass.", p.text(".gestures"))
}

func TestAPhoneOpensTheRecordTheTableAndTheRules(t *testing.T) {
	p := open(t, smallPhone, site+"#story=winter&step=3")
	p.tap("Details")
	for _, part := range []string{".sentence", ".record .hop", ".grid", ".algorithm li:last-child"} {
		assert.True(t, eval[bool](p,
			fmt.Sprintf(`document.querySelector("dialog %s").checkVisibility()`, part)), part)
	}
	assert.Empty(t, p.findings())
	p.picture("details")
}

// coveredCards lists the cards that lie on each other, or leave the stage.
const coveredCards = frames + `.then(() => ` + frames + `).then(() => {
	const stage = document.querySelector(".stage")?.getBoundingClientRect();
	const all = [...document.querySelectorAll(".node")]
		.map((e) => [e.dataset.node, e.getBoundingClientRect()]);
	return all.filter(([, a], n) => a.top < stage.top - 1 || a.bottom > stage.bottom + 1 ||
		all.slice(0, n).some(([, b]) => Math.min(a.right - b.left, b.right - a.left,
			a.bottom - b.top, b.bottom - a.top) > 1)).map(([name]) => name);
})`

// TestNoCardCoversAnotherOnASmallPhone looks at each step of each story, and at its solved task. CI takes
// the two stories with the tallest cards.
func TestNoCardCoversAnotherOnASmallPhone(t *testing.T) {
	p := open(t, smallPhone, site+"#map")
	type story struct {
		Name  string
		Steps []struct{}
	}
	for _, s := range eval[[]story](p, "paxonContent.stories") {
		tallest := s.Name == "cas-members" || s.Name == "cas-tombstone"
		if !tallest && sweep.Size(0, 1) == 0 {
			continue
		}
		p.visit("story=" + s.Name)
		for n := range s.Steps {
			assert.Empty(t, eval[[]string](p, coveredCards), "%s, step %d", s.Name, n+1)
			if n == len(s.Steps)/2 {
				p.picture("small-" + s.Name + "-step")
			}
			p.press("a" + kb.PageDown)
			p.rest()
		}
		p.tap("Show a solution")
		p.rest()
		assert.Empty(t, eval[[]string](p, coveredCards), "%s, solved", s.Name)
		p.picture("small-" + s.Name + "-solved")
	}
}

// TestAStageGrowsForTallCards lets each of five processes append, which gives each card six rows or more.
func TestAStageGrowsForTallCards(t *testing.T) {
	p := open(t, smallPhone, site+"#run=caspaxos&n=5")
	p.visit(eval[string](p, `(() => {
		const ask = (request) => JSON.parse(paxonHandle(JSON.stringify(request)));
		const answered = (fact) => /answered/.test(fact.text);
		for (let n = 1; n <= 5; n++) {
			ask({op: "order", text: "p" + n + " appends " + "XYZWV"[n - 1]});
			for (let steps = 0; steps < 100; steps++) {
				if (ask({op: "wave"}).view.stage.nodes[n - 1].facts?.some(answered)) break;
			}
		}
		return ask({op: "link"}).link;
	})()`))
	require.Contains(t, p.text("[data-node=p5]"), "answered")
	assert.Empty(t, eval[[]string](p, coveredCards))
}

func TestTheFocusStaysInAStory(t *testing.T) {
	p := open(t, laptop, site+"#story=cas-change&step=6")
	focused := func() string {
		eval[bool](p, frames)
		return eval[string](p, "document.activeElement.id || document.activeElement.className")
	}
	require.Equal(t, "banner-title", focused())
	for _, vanishing := range []string{".onward", "[data-hint]"} {
		p.enter(vanishing)
		require.Equal(t, "banner-title", focused(), vanishing)
	}
	p.tap("Initialise Y", "Let p3 initialise")
	for p.text(".solved") == "" {
		p.enter("button[data-message]")
	}
	require.Contains(t, focused(), "beyond")
}

func TestARunWithoutAQuorumDoesNotAskForNext(t *testing.T) {
	p := open(t, laptop, site+"#"+firstTask)
	p.tap("[data-node=p3]", "Cut or mend", "Cut p2 off", "Run until")
	require.Contains(t, p.text(".dead-end"), "needs a majority")
	require.NotContains(t, p.text(".gestures"), "next")
}

func TestLearnLeadsToTheLabsAndAPhonesMenuCloses(t *testing.T) {
	p := open(t, smallPhone, site+"#learn=end")
	p.tap("Write Paxos yourself")
	p.says("dialog", "paxon lab start 1")
	p.visit("living")
	p.tap("Menu", "Help")
	require.Contains(t, p.text("dialog"), "the log of a server")
	p.tap("Close")
	require.Empty(t, p.text(".tools.expanded"))
}

func TestWorkDoesNotStartAPausedRun(t *testing.T) {
	p := open(t, laptop, site+"#run=paxos&level=consensus")
	p.tap(".work", "Pause")
	for p.text("[data-message]") != "" {
		p.tap("next")
	}
	p.tap(".work")
	require.Equal(t, "Play", eval[string](p, `document.querySelector(".player button").ariaLabel`))
}
