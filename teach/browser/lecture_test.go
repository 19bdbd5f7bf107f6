package browser_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// slidesOf is the fragment that presents the slides of a topic in a plan.
func (p *tab) slidesOf(plan, topic string) string {
	index := eval[int](p, fmt.Sprintf(
		`paxonContent.lectures.find((l) => l.name === %q).parts.findIndex((p) => p.slides === %q)`,
		plan, topic))
	return fmt.Sprintf("teach&part=%d&lecture=%s&presenter=1", index+1, plan)
}

func (p *tab) presents() bool {
	return eval[bool](p, `document.documentElement.classList.contains("presenter")`)
}

func TestThePresentersViewEndsWithTheLecture(t *testing.T) {
	p := open(t, notebook, site+"#story=no-failure&lecture=45&presenter=1")
	p.tap("Previous sentence") // The mouse reaches the slides before the first step.
	p.appears(".present img")
	require.True(t, p.presents())
	p.tap("Playground", "Open free play")
	p.appears(".free")
	require.False(t, p.presents())

	p.press("ps")
	p.touches("[data-story]")
	p.appears(".story")
	require.True(t, p.presents(), "outside of a lecture, the view stays")
}

func TestTheKeysOfASlideWorkAfterAnyClick(t *testing.T) {
	p := open(t, notebook, site+"#teach")
	p.visit(p.slidesOf("45", "proof"))
	first := eval[string](p, settled)
	p.tap("[class=row] h1")
	p.press(kb.PageDown)
	second := eval[string](p, settled)
	require.NotEqual(t, first, second)
	p.tap("Back")
	p.press(" ")
	require.Equal(t, second, eval[string](p, settled))

	p.shift("N")
	p.press("p")
	require.Contains(t, p.text(".present"), "Notes:")
	require.False(t, p.presents())
}

func TestALectureHasTheWordsOfItsSlides(t *testing.T) {
	p := openWith(t, notebook, folder(t, paxon, "teach", "--words", "paper", "--lecture", "45")+"#teach",
		`localStorage["paxon.words"] ??= "lamport"`)
	p.tap("Present the lecture")
	p.appears(".present img")
	for !eval[bool](p, `Boolean(document.querySelector(".story"))`) {
		p.press(" ")
		eval[string](p, settled)
	}
	require.Contains(t, p.text(".algorithm"), "READ")
}

func TestEachPlanHasItsOwnFiles(t *testing.T) {
	p := open(t, notebook, site+"#teach")
	p.tap("Paxos in 45 minutes")
	texts := eval[[]string](p, `Promise.all([...document.querySelectorAll("[aria-label=Files] a")].slice(1)
		.map(async (a) => (await (await fetch(a.href)).text()).match(/<title>(.*)</)[1]))`)
	require.Equal(t, []string{"Paxos in 45 minutes: handout", "Paxos in 45 minutes: notes"}, texts)
}

func TestEachPartOfAPlanHasATitle(t *testing.T) {
	p := open(t, notebook, site+"#teach")
	p.appears("a.part")
	for _, title := range eval[[]string](p, `paxonContent.lectures.map((l) => l.title)`) {
		p.tap(title)
		parts := eval[[]string](p, `[...document.querySelectorAll("a.part")].map((a) => a.textContent)`)
		require.NotEmpty(t, parts, title)
		require.NotContains(t, parts, "", title)
	}
}
