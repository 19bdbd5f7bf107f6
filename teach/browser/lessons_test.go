package browser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func (p *tab) heading(text string) {
	p.t.Helper()
	p.await(fmt.Sprintf(`document.querySelector("h2")?.textContent == %q`, text))
}

func TestReleasedNumbersKeepTheirChapters(t *testing.T) {
	p := open(t, notebook, site+"#learn=7")
	p.heading("This is Paxos")
	p.visit("learn=9&moves=crash-Ann,all,all,all,all")
	p.heading("A log of commands")
	p.appears(".won")
	p.visit("learn=10&moves=all,all,swap,all,all,all")
	p.heading("The paper's parts")
	p.appears(".won")
	for n := 11; n <= 13; n++ {
		p.visit(fmt.Sprint("learn=", n))
		p.await(fmt.Sprintf(`document.querySelector(".progress")?.textContent.includes("Chapter %d of")`, n))
	}
}

func TestAPlanNamesAStoryInItsWords(t *testing.T) {
	for words, title := range map[string]string{"lamport": "ballot", "paper": "round"} {
		p := open(t, notebook, site+"#story=highest-round&words="+words)
		says := `document.querySelector(%q)?.textContent.includes("Why the highest %s")`
		p.await(fmt.Sprintf(says, ".story h2", title))
		p.visit("teach")
		p.await(fmt.Sprintf(says, "ol.panel", title))
	}
}

func TestAnEarnedRuleSurvivesAReload(t *testing.T) {
	p := open(t, notebook, site+"#learn=half&moves=Ann-A,Ann-B,Bob-C,Bob-D")
	p.touches(".won .main")
	p.touches(".answers button")
	p.touches(".question .main")
	p.appears(".rule")
	p.do(chromedp.Reload())
	p.heading("You have earned a rule")
	p.visit("learn=half&moves=Ann-A&at=rule")
	p.appears(".play")
}

func TestTheCrossLosesAMessageOfAChapter(t *testing.T) {
	p := open(t, phone, site+"#learn=no-prepare&moves=Ann-A,Ann-B")
	p.appears(control("Ann-Bob"))
	p.picture("chosen-waits")
	assert.Empty(t, p.crowded())
	p.tap(control("Ann-Bob") + " + .lose")
	p.await(`location.hash.endsWith(",lose-Ann-Bob")`)
	require.Equal(t, "The Chosen from Ann to Bob is lost.", p.text(".caption"))
}

func TestAQuorumStaysOnTheStage(t *testing.T) {
	for _, s := range []screen{notebook, phone} {
		p := open(t, s, site+"#learn=half&moves=Ann-A,Bob-B,Ann-C,Bob-D")
		p.appears(".set + .set")
		p.picture(fmt.Sprint("quorums-", s.width))
		assert.Empty(t, eval[[]string](p, frames+`.then(() => {
			const room = document.querySelector(".room").getBoundingClientRect();
			return [...document.querySelectorAll(".rim")].filter((e) => {
				const box = e.getBoundingClientRect();
				return box.right > room.right || box.bottom > room.bottom;
			}).map((e) => e.outerHTML);
		})`))
	}
}

func TestAnEmbeddedChapterShowsItsGoalsAndHint(t *testing.T) {
	p := open(t, screen{800, 680, false}, site+"#learn=half")
	p.do(chromedp.Navigate(site + "?embed#learn=half"))
	p.appears(".embed .play")
	for _, c := range p.chapters() {
		first, _, _ := strings.Cut(c.Solution[0].Moves, " ")
		p.visit("learn=" + c.Name + "&moves=" + first)
		p.heading(c.Title)
		p.picture("embedded-" + c.Name)
		assert.Empty(t, p.crowded(), c.Name)
		assert.True(t, eval[bool](p, `[...document.querySelectorAll(".helps, .under")]
			.every((e) => e.getBoundingClientRect().bottom + scrollY <= innerHeight)`), c.Name)
	}
}

func TestAPresenterGoesFromAStoryToSlidesAndOn(t *testing.T) {
	p := open(t, notebook, folder(t, paxon, "teach")+"#story=highest-round&step=99&lecture=45&presenter=1")
	p.appears(".story")
	p.press(" ")
	p.appears(`.present img[alt^="The algorithm"]`)
	p.await(`document.querySelector(".present img").naturalWidth`)
	p.press("n")
	p.await(`document.querySelector(".present .muted")?.textContent.includes("dictate")`)
	assert.Empty(t, p.findings())
	p.press(" ")
	p.appears(`.present img[alt^="The proof"]`)
	p.picture("presented")
}
