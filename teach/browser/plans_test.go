package browser_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

// plan has the name of each part of a lecture, as shownPart gives it.
type plan struct {
	Title string
	Parts []string
}

const (
	plans = `paxonContent.lectures.map(({title, parts}) => ({
		title, parts: parts.map((p) => p.story || p.title),
	}))`
	// shownPart is the title of the present slides, or the name of the story. It is empty at the plans.
	shownPart = `document.querySelector(".present")?.ariaLabel ?? (document.querySelector(".story") ?
		/story=([^&]*)/.exec(JSON.parse(paxonHandle('{"op":"link"}')).link)[1] : "")`
)

// presentParts presses Space until some parts have passed, and lists them. It stops at the plans.
func (p *tab) presentParts(most int) (parts []string) {
	p.t.Helper()
	const mostPresses = 500
	for range mostPresses {
		eval[string](p, settled)
		part := eval[string](p, shownPart)
		more := slices.Compact(append(slices.Clone(parts), part))
		if part == "" || len(more) > most {
			return parts
		}
		parts = more
		p.press(" ")
	}
	require.Fail(p.t, "the lecture has no end", "after %q", parts)
	return nil
}

// TestEachPlanIsPresentedAndResumed breaks off in the middle of each plan, and goes on from a story's link in
// it. CI takes the last plan.
func TestEachPlanIsPresentedAndResumed(t *testing.T) {
	p := open(t, netbook, site+"#teach")
	all := eval[[]plan](p, plans)
	slices.Reverse(all)
	for _, l := range sweep.Sample(all, len(all)) {
		p.tap(l.Title)
		links := eval[[]string](p, `[...document.querySelectorAll("a.part")].map((a) => a.hash)`)
		middle := len(links) / 2
		isStory := func(link string) bool { return strings.HasPrefix(link, "#story") }
		middle += slices.IndexFunc(links[middle:], isStory)
		p.tap("Present the lecture")
		p.appears(".present img, .story")
		require.Equal(t, l.Parts[:middle], p.presentParts(middle), l.Title)

		p.visit("teach")
		p.tap(fmt.Sprintf(".plan li:nth-child(%d) .part", middle+1))
		p.appears(".story")
		require.True(t, p.presents())
		p.press("p") // The order stays without the presenter's view.
		require.Equal(t, l.Parts[middle:], p.presentParts(len(l.Parts)), l.Title)
		require.Equal(t, l.Title, p.text(".teach [aria-pressed=true]"))
		require.Contains(t, p.text("[aria-label=Files]"), l.Title)
	}
}

func TestALectureMayNameAStoryTwiceAndEndWithOne(t *testing.T) {
	file := filepath.Join(t.TempDir(), "twice.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`title: Twice
parts:
  - {story: no-failure, minutes: 1, notes: The first time.}
  - {slides: pause, minutes: 1}
  - {story: no-failure, minutes: 1, notes: The second time.}
  - {slides: summary, minutes: 1}
  - {story: figure-1, minutes: 1}
`), 0o600))
	p := open(t, notebook, folder(t, paxon, "teach", "--lecture", file)+"#teach")
	p.tap("Present the lecture")
	p.appears(".story")
	require.Equal(t, []string{"no-failure", "Pause"}, p.presentParts(2))

	p.press("n")
	p.await(`location.hash.includes("notes=1")`)
	p.refresh()
	require.Contains(t, p.text(".story"), "The second time.")
	p.press(kb.PageUp)
	p.appears(".present[aria-label=Pause] img")
	require.Equal(t, []string{"Pause", "no-failure", "Summary", "figure-1"}, p.presentParts(5))

	p.visit("story=figure-1&step=99&lecture=own")
	p.tap("End the lecture")
	p.appears("#teach-plans")
}

func TestOnlyAPageWithNotesOffersThem(t *testing.T) {
	students := folder(t, paxon, "teach", "--for", "students")
	for page, has := range map[string]bool{site: true, students: false} {
		p := open(t, notebook, page+"#teach")
		require.Equal(t, has, strings.Contains(p.text(".plan"), "your notes"), page)
	}
}
