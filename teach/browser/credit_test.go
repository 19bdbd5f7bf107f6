package browser_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/teach"
	"paxon/teach/stories"
)

// The tests of this file show that the page credits only a student's own run, and keeps that run.

const summerTask = "story=summer&step=6"

// halfDone is the beginning of a solution of Summer's task.
var halfDone = []string{"p3 recovers", "p1 crashes", "p2 recovers"}

// movesIn is the interventions of a link.
func movesIn(link string) string { return regexp.MustCompile(`do=[^&]*`).FindString(link) }

// summer returns the story, and the link of its task's run after some orders. It has no story in it.
func summer(t *testing.T, orders ...string) (teach.Story, string) {
	t.Helper()
	all, err := stories.All()
	require.NoError(t, err)
	s := all[slices.IndexFunc(all, func(s teach.Story) bool { return s.Name == "summer" })]
	scenes, err := teach.Library{}.Stage(s)
	require.NoError(t, err)
	r := scenes[s.Task.From].Run
	for _, order := range orders {
		require.NoError(t, r.Order(order))
	}
	return s, teach.Fragment(r.Link())
}

// travel presses the browser's Back or Forward button, if the page has an address there.
func (p *tab) travel(way string) {
	p.t.Helper()
	eval[bool](p, fmt.Sprintf(`navigation.canGo%s && navigation.%s().finished.then(() => `+frames+`)`,
		way, strings.ToLower(way)))
}

// follows opens a fragment as a link does. Unlike visit, it leaves the address before it as it is.
func (p *tab) follows(fragment string) {
	p.t.Helper()
	eval[bool](p, fmt.Sprintf(`new Promise((done) => {
		addEventListener("hashchange", done, {once: true});
		const before = location.hash;
		location.hash = %q;
		if (location.hash === before) done();
	}).then(() => `+frames+`)`, fragment))
}

// presses clicks the buttons whose labels begin with some names. It passes over those that are not there.
func (p *tab) presses(names ...string) {
	p.t.Helper()
	for _, name := range names {
		eval[bool](p, fmt.Sprintf(`[...document.querySelectorAll("button")]
			.findLast((b) => (b.ariaLabel ?? b.textContent).startsWith(%q))?.click(), `+frames, name))
	}
}

// address waits until the address says what is on the screen of a run, and returns its fragment.
func (p *tab) address() string {
	p.t.Helper()
	p.await(`!document.querySelector(".run") ||
		location.hash.startsWith("#" + JSON.parse(paxonHandle('{"op":"link"}')).link + "&words")`)
	return p.hash()
}

// idles uses one control of Summer's task, or of the browser, that is no move. It returns its name.
func (p *tab) idles(random *rand.Rand) string {
	p.t.Helper()
	ways := []string{
		"Show a solution", "Show a solution", "Previous sentence", "Previous sentence", "Continue",
		"Continue", "Back to the story", "Skip", "Hint", "Your solution", "Your attempt", "Again", "next",
		"◀ back", "Run until", "Play,Pause", "Stage", "Every event", "Every event", "Find it for me",
		"a solution", "branch", "branch", "branch", "Stories,Resume the story", "Next story,Back", "Back",
		"Forward", "reload", "#" + summerTask, "#story=summer&step=5",
	}
	way := ways[random.IntN(len(ways))]
	for name := range strings.SplitSeq(way, ",") {
		switch {
		case name == "Back" || name == "Forward":
			p.travel(name)
		case name == "reload":
			p.refresh()
		case name == "branch":
			eval[bool](p, fmt.Sprintf(`((all) => all[%d %% all.length]?.click())
				(document.querySelectorAll(".branches button")), `+frames, random.IntN(60)))
		case name[0] == '#':
			p.follows(name)
		case name == "Again" && p.text(".branches [aria-pressed=true]") != "a solution":
			// That would be the student's wish to discard the attempt.
		default:
			p.presses(name)
		}
		p.address()
	}
	if !strings.Contains(p.hash(), "story=summer") {
		p.follows(summerTask)
		p.address()
	}
	return way
}

// luckyWorker is a search that finds a link at once.
const luckyWorker = `self.Worker = class {
	postMessage() { queueMicrotask(() => this.onmessage({data: {link: %q}})) }
	terminate() {}
}`

// leftAt stores a link as the student's place in Summer. The last release has kept an attempt only so.
const leftAt = `localStorage["paxon.story.summer.place"] ??= %q`

// TestNoWalkWithoutAMoveEarnsOrLosesAnything takes random walks over the controls of a task. Before them,
// the student has done nothing, half of the task, or all of it.
func TestNoWalkWithoutAMoveEarnsOrLosesAnything(t *testing.T) {
	story, _ := summer(t)
	_, shown := summer(t, story.Task.Solution...)
	befores := [][]string{nil, halfDone, slices.Concat(halfDone, finish)}
	for seed := range sweep.Size(len(befores), 10*len(befores)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			before := befores[seed%len(befores)]
			_, own := summer(t, before...)
			link := summerTask + "&" + own
			p := openWith(t, laptop, site+"#"+link, fmt.Sprintf(luckyWorker+";"+leftAt, shown, link))
			p.presses("Every event", "◀ back", "next")
			isSolved := len(before) > len(halfDone)
			random := rand.New(rand.NewPCG(uint64(seed), 0))
			var walk []string
			for range 70 {
				walk = append(walk, p.idles(random))
				kept := eval[map[string]string](p, "({...localStorage, address: location.hash})")
				require.Equal(t, isSolved, kept["paxon.done"] != "", "the tick after %q", walk)
				if isSolved {
					require.Equal(t, movesIn(own), movesIn(kept["paxon.story.summer.solution"]), "%q", walk)
				}
				for key, text := range kept {
					link, err := teach.ParseLink(text)
					if err == nil && (teach.Library{}).Solves(link, story) == nil {
						require.Equal(t, movesIn(own), movesIn(text), "the points of %s after %q", key, walk)
					}
				}
				if len(before) == len(halfDone) && strings.Contains(kept["address"], summerTask) {
					require.Equal(t, movesIn(own), movesIn(kept["address"]), "the attempt after %q", walk)
				}
			}
		})
	}
}

func TestAnAttemptSurvivesRereading(t *testing.T) {
	p := open(t, laptop, site+"#map")
	p.follows(summerTask)
	p.tap("[data-node=p1]", "[data-node=p2]", "Propose Y", "Let p2 propose")
	attempt := p.address()
	require.Contains(t, attempt, "vY")
	for name, leave := range map[string]func(){
		"Back and Forward": func() { p.travel("Back"); p.travel("Forward") },
		"the map":          func() { p.tap("Stories", "Resume the story") },
		"a link":           func() { p.follows("story=summer&step=5") },
	} {
		p.tap("Previous sentence")
		p.address()
		leave()
		p.tap("Continue")
		require.Equal(t, attempt, p.address(), name)
	}

	p.tap("Show a solution")
	p.picture("shown-solution")
	p.tap("Your attempt")
	require.Empty(t, p.text(".solved"))
	require.Equal(t, attempt, p.address())
	p.tap("Again")
	p.follows("story=summer&step=5")
	p.tap("Continue")
	require.NotContains(t, p.address(), "do=")
}

// finish is the rest of the solution that halfDone begins.
var finish = []string{"p2 proposes Y", "until p2 decides"}

// pastes opens a fragment in the sheet Link.
func (p *tab) pastes(fragment string) {
	p.t.Helper()
	p.tap("Link")
	eval[string](p, fmt.Sprintf(`document.querySelector("dialog input").value = %q`, fragment))
	p.tap("Open")
}

// TestAnOpenedLinkIsNotStored is a teacher who looks at Ada's solution, and then at Bob's link, which has
// no run.
func TestAnOpenedLinkIsNotStored(t *testing.T) {
	_, ada := summer(t, slices.Concat(halfDone, finish)...)
	p := open(t, laptop, site+"#map")
	for name, opens := range map[string]func(string){"followed": p.follows, "pasted": p.pastes} {
		p.follows("run=paxos&level=consensus")
		opens(summerTask + "&" + ada)
		p.presses("◀ back", "next")
		for _, button := range []string{"Previous sentence", "Continue"} {
			p.tap(button)
			p.address()
			p.refresh()
		}
		require.Equal(t, "✓ Solved.", p.text(".solved"), name)
		assert.NotRegexp(t, `do=|paxon\.done`, eval[string](p, "JSON.stringify(localStorage)"), name)
		opens(summerTask)
		assert.NotContains(t, p.address(), "do=", name)
		assert.Empty(t, p.text(".solved"), name)
	}

	_, begun := summer(t, halfDone...)
	p.follows(summerTask + "&" + begun)
	p.tap("Propose Y", "Let p2 propose")
	for p.text(".solved") == "" {
		p.presses("Run until")
	}
	require.Equal(t, "summer", eval[string](p, `localStorage["paxon.done"]`), "a move makes it one's own")
	p.address()
	p.pastes(summerTask)
	assert.Empty(t, p.text(".solved"), "the teacher's own solution is not Bob's")
	p.tap("Your solution")
	assert.Equal(t, "✓ Solved.", p.text(".solved"))
}

func TestEachTabKeepsItsAttempt(t *testing.T) {
	first := open(t, laptop, site+"#"+summerTask)
	first.tap("[data-node=p1]", "[data-node=p2]")
	older := movesIn(first.address())
	second := first.sibling(site + "#" + summerTask)
	require.Equal(t, older, movesIn(second.address()))
	second.tap("Propose Y", "Let p2 propose")
	newer := movesIn(second.address())
	require.NotEqual(t, older, newer)
	second.tap("Previous sentence")
	second.address()

	call(first, page.BringToFront, cdp.Empty{})
	first.tap("◀ back", "next", "Previous sentence", "Continue")
	first.address()
	third := first.sibling(site + "#map")
	third.tap("Resume the story")
	third.appears(".story h2")
	assert.Equal(t, newer, movesIn(third.address()), "the first tab has only looked")

	third.tap("[data-node=p3]")
	call(second, page.BringToFront, cdp.Empty{})
	second.refresh()
	second.tap("Continue")
	assert.Equal(t, newer, movesIn(second.address()), "after a reload")

	call(first, page.BringToFront, cdp.Empty{})
	first.follows("story=summer&step=5")
	first.tap("Continue")
	assert.Equal(t, older, movesIn(first.address()), "after a link")
}

// answersRightly answers the question of a chapter, and goes on.
func (p *tab) answersRightly(c chapter) {
	p.t.Helper()
	p.touches(fmt.Sprintf(".answers :nth-child(%d of button)", 1+slices.Index(c.Answers, choice{true})))
	p.touches(".question .main")
}

func TestTheSolutionOfAChapterIsNotTheStudents(t *testing.T) {
	p := open(t, notebook, site+"#learn=half")
	all := p.chapters()
	for _, name := range []string{"half", "paxos"} {
		c := all[slices.IndexFunc(all, func(c chapter) bool { return c.Name == name })]
		p.visit("learn=" + name)
		p.touches(control("Ann-B"))
		own := p.hash()
		p.tap("Solution")
		for range len(c.Solution) - 1 {
			p.tap("Next step")
		}
		if c.Defended { // A tap that repeats the last move does not make the run the student's.
			moves := strings.Fields(c.Solution[len(c.Solution)-1].Moves)
			p.tap("Undo")
			p.touches(control(moves[len(moves)-1]))
		}
		p.appears(".won")
		assert.Equal(t, own, p.hash())
		p.picture("chapter-solution-" + name)
		p.tap(".won .main")
		p.refresh()
		isNotTheirs := func(screen string) {
			p.picture("chapter-solution-" + name + "-" + screen)
			assert.NotRegexp(t, `(?i)your run|your own moves|you have (just played|earned)`, p.text(".learn"))
		}
		if c.Proved {
			p.appears(".hunt")
			isNotTheirs("hunt")
			p.reaches(".hunt .main")
			p.slides("proof", 6, p.touches, isNotTheirs)
		}
		p.answersRightly(c)
		if c.Defended {
			p.appears(".rule")
			isNotTheirs("rule")
			p.tap(".rule .main")
		}
		p.await(fmt.Sprintf("!location.hash.includes(%q)", "learn="+name))
		assert.Empty(t, eval[string](p, `localStorage["paxon.chapters"] ?? ""`), "the ticks")
		assert.Equal(t, own, eval[string](p, fmt.Sprintf(`localStorage["paxon.chapter.%s.place"]`, name)))
	}
}
