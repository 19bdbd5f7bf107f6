package browser_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"testing"

	"github.com/andybalholm/brotli"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

// The screens of students.
var (
	notebook   = screen{1366, 768, false}
	netbook    = screen{1280, 720, false}
	smallPhone = screen{390, 664, true}
)

// chapter is what the tests need of a chapter of "Paxos step by step".
type chapter struct {
	Name, Title      string
	Solution         []struct{ Text, Moves string }
	Answers          []choice
	Before, After    []struct{}
	Defended, Proved bool
}

type choice struct{ Right bool }

func (p *tab) chapters() []chapter { return eval[[]chapter](p, "paxonChapters.chapters") }

// control is the selector of what makes a move.
func control(move string) string {
	switch verb, object, _ := strings.Cut(move, "-"); verb {
	case "Ann", "Bob":
		return fmt.Sprintf(`[data-message^="%s-"]`, move)
	case "crash", "restart":
		return fmt.Sprintf("[data-node=%s]", object)
	}
	return fmt.Sprintf("[data-move=%s]", move)
}

func (p *tab) appears(selector string) {
	p.t.Helper()
	p.await(fmt.Sprintf("document.querySelector(%q)", selector))
}

// touches taps an element once it is there.
func (p *tab) touches(selector string) {
	p.t.Helper()
	p.appears(selector)
	p.tap(selector)
}

// reaches moves the focus to an element with Tab and Shift+Tab, and presses Enter.
func (p *tab) reaches(selector string) {
	p.t.Helper()
	p.appears(selector)
	eval[bool](p, frames)
	for range 40 {
		const same, follows = 0, 4
		switch position := eval[int](p, fmt.Sprintf(
			"document.activeElement.compareDocumentPosition(document.querySelector(%q))", selector)); {
		case position == same:
			p.press(kb.Enter)
			return
		case position&follows != 0:
			p.strike(kb.Tab, chromedp.ModifierNone)
		default:
			p.strike(kb.Tab, chromedp.ModifierShift)
		}
	}
	p.t.Fatal("Tab does not reach", selector)
}

// slides goes through the steps of an argument.
func (p *tab) slides(name string, steps int, use func(selector string), look func(screen string)) {
	p.t.Helper()
	const top = `document.querySelector(".slides .main").getBoundingClientRect().top + scrollY`
	var first float64
	for step := 1; step <= steps; step++ {
		p.await(fmt.Sprintf(
			`document.querySelector(".argument")?.textContent.startsWith("Step %d of %d")`, step, steps))
		look(fmt.Sprint(name, step))
		if step == 1 {
			first = eval[float64](p, top)
		}
		assert.InDelta(p.t, first, eval[float64](p, top), 1, "the button moves in %s%d", name, step)
		use(".slides .main")
	}
}

// learn goes through a chapter. It calls look at each of its screens.
func (p *tab) learn(c chapter, use func(selector string), look func(screen string)) {
	p.t.Helper()
	p.slides("before", len(c.Before), use, look)
	p.await(fmt.Sprintf(`document.querySelector(".play h2")?.textContent == %q`, c.Title))
	look("task")
	var made []string
	for _, step := range c.Solution {
		for move := range strings.FieldsSeq(step.Moves) {
			require.Empty(p.t, p.text(".won"), "%s is solved after %v", c.Name, made)
			use(control(move))
			made = append(made, move)
			p.await(fmt.Sprintf("location.hash.endsWith(%q)", "&moves="+strings.Join(made, ",")))
		}
	}
	p.appears(".won")
	look("solved")
	use(".won .main")
	if c.Proved {
		p.appears(".hunt .broken")
		if p.touch { // The table lies above the button, and may grow until the hunt ends.
			p.appears(`.hunt progress[value="2000"]`)
			require.Equal(p.t, "Paxos0", p.text(".tallies tr:not(.broken)"))
		}
		look("hunt")
		use(".hunt .main")
		p.slides("proof", 6, use, look)
	}
	right := slices.Index(c.Answers, choice{true})
	use(fmt.Sprintf(".answers :nth-child(%d of button)", 1+(right+1)%len(c.Answers)))
	p.appears(".reply")
	require.Empty(p.t, p.text(".question .main"), "a wrong answer leads on")
	require.Contains(p.t, p.text(".whose"), "tries your answer")
	use(fmt.Sprintf(".answers :nth-child(%d of button)", 1+right))
	p.appears(".reply.right")
	look("question")
	use(".question .main")
	p.slides("after", len(c.After), use, look)
	if c.Defended {
		p.appears(".rule")
		look("rule")
		p.keepsItsPlace(".rule .main")
		use(".rule .main")
	}
}

// keepsItsPlace checks that the ending of a replay does not move an element away from under a finger.
func (p *tab) keepsItsPlace(selector string) {
	p.t.Helper()
	tops := eval[[2]float64](p, fmt.Sprintf(`(() => {
		const ending = document.querySelector(".ending"), text = ending.querySelector("p").firstChild;
		return [ending.dataset.ending, text.data].map((words) => {
			text.data = words;
			return document.querySelector(%q).getBoundingClientRect().top;
		});
	})()`, selector))
	assert.InDelta(p.t, tops[0], tops[1], 1)
}

// pause stops a run that plays by itself, so that a check sees one picture.
func (p *tab) pause() {
	eval[bool](p, `[...document.querySelectorAll(".under button")]
		.find((b) => b.textContent == "Pause")?.click(), `+frames)
}

// crowded lists the controls of the stage that are small, out of its bounds, or hidden by another.
func (p *tab) crowded() []string {
	return eval[[]string](p, frames+`.then(() => {
		const boxes = [...document.querySelectorAll(".stage button")]
			.map((e) => [e.title, e.getBoundingClientRect()]);
		const found = document.documentElement.scrollWidth > innerWidth ? ["the page is too wide"] : [];
		boxes.forEach(([name, a], n) => {
			if (Math.min(a.width, a.height) < 43.9 || a.left < 0 || a.right > innerWidth) found.push(name);
			for (const [other, b] of boxes.slice(0, n)) {
				const meet = a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
				if (meet) found.push(name + " lies on " + other);
			}
		});
		return found;
	})`)
}

// TestChapters goes through all chapters with each device. Axe-core sees each screen of each chapter with
// one of the devices, which take turns. It sees the first and the last screen with all.
// In CI, each device judges the chapters until its first turn is over. Only the phone plays on, and judges
// the end.
func TestChapters(t *testing.T) {
	screens := []screen{notebook, netbook, smallPhone}
	for turn, device := range []string{"mouse", "key", "touch"} {
		t.Run(device, func(t *testing.T) {
			p := open(t, screens[turn], site)
			use, audited := p.touches, true
			if device == "key" {
				use = p.reaches
			}
			look := func(chapter, screen string) {
				p.pause()
				assert.Empty(t, p.crowded(), "%s %s", chapter, screen)
				assert.Empty(t, p.flaws(16), "%s %s", chapter, screen)
				if audited {
					assert.Empty(t, p.findings(), "%s %s", chapter, screen)
				}
				p.picture(fmt.Sprint("learn-", device, "-", chapter, "-", screen))
			}
			look("", "first")
			use(".welcome .main")
			chapters := p.chapters()
			last := sweep.Size(turn, len(chapters)-1)
			for n, c := range chapters {
				if n > last && !p.touch {
					return
				}
				audited = n%len(screens) == turn
				p.learn(c, use, func(screen string) {
					if n > last {
						p.pause()
						return
					}
					look(c.Name, screen)
				})
			}
			p.appears(".end")
			audited = true
			look("", "end")

			p.do(chromedp.Reload())
			p.appears(".end")
			require.Len(t, strings.Split(p.text(".contents .holds"), "|"), len(chapters), "progress")
		})
	}
}

// TestFirstScreenNeedsNoEngine holds back all WebAssembly.
func TestFirstScreenNeedsNoEngine(t *testing.T) {
	target, err := url.Parse(site)
	require.NoError(t, err)
	proxy, released := httputil.NewSingleHostReverseProxy(target), make(chan struct{})
	slow := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".wasm") {
			select {
			case <-released:
			case <-r.Context().Done():
			}
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(slow.Close)

	p := open(t, notebook, slow.URL+"/")
	require.Contains(t, p.text("h2"), "agree on one value")
	require.LessOrEqual(t, eval[int](p, `document.querySelectorAll("button, a, input, select").length`), 6)
	p.await(`self.first ??= document.querySelector(".caption").textContent,
		self.first != document.querySelector(".caption").textContent`)
	p.tap("Start")
	p.appears("main [role=status]")
	require.False(t, eval[bool](p, "Boolean(self.paxonLearn)"))

	close(released)
	p.appears(".play")
	require.Equal(t, []string{"chapters.wasm"}, p.programs())
	p.tap("Playground")
	p.await("self.paxonHandle")
}

// programs lists the WebAssembly that the page has fetched.
func (p *tab) programs() []string {
	return eval[[]string](p, `performance.getEntriesByType("resource")
		.map((e) => e.name.split("/").pop()).filter((name) => name.endsWith(".wasm"))`)
}

func TestLargeEngineRunsTheChapters(t *testing.T) {
	p := open(t, notebook, site+"#map")
	p.visit("learn=2&moves=Ann-A,Ann-B,Bob-C,Bob-D")
	p.appears(".won")
	require.Equal(t, []string{"paxon.wasm"}, p.programs())
}

// TestChapterHelps uses the helps of a chapter in a folder, with the network off.
func TestChapterHelps(t *testing.T) {
	p := open(t, notebook, folder(t, paxon, "teach")+"#learn=half")
	for _, move := range []string{"Ann-A", "Ann-B", "Ann-C"} {
		p.touches(control(move))
	}
	p.appears(".spoiled")
	require.Contains(t, p.text(".spoiled"), "C accepts X. Too few acceptors are left")
	p.do(chromedp.Reload())
	p.appears(".spoiled")
	p.tap("Hint", "acceptors")
	require.Contains(t, p.text(".aside"), "Hint 1.")
	require.Contains(t, p.text(".meaning"), "stores promises")
	assert.Empty(t, p.findings())

	p.tap("Undo")
	require.Len(t, strings.Split(p.text(".goals .met, .goals .open"), "|"), 2)
	p.tap("Again")
	require.Empty(t, p.text(".goals .met"))
	p.tap("Solution")
	require.Contains(t, p.text(".aside .steady > :first-child"), "The network splits in two")
	p.tap("Next step")
	p.appears(".won")
	require.Empty(t, eval[string](p, "typeof paxonHandle == 'function' ? 'loaded' : ''"))

	p.tap("Chapter 2 of")
	assert.Empty(t, p.findings())
	p.tap(`[href="#learn=duel"]`)
	p.await(`document.querySelector("h2").textContent == "The duel"`)
	p.visit("learn=log&moves=Ann-A,crash-Ann")
	p.appears(control("Bob-B"))
	assert.Empty(t, p.crowded(), "two requests wait in front of one acceptor")
	p.visit("learn=half&moves=crash-A")
	p.appears(".play [role=alert]")
	require.Contains(t, p.text(".play [role=alert]"), `move 1, "crash-A", is not possible`)
}

// TestChaptersEngineKeepsItsBudget allows 1,420 kB with brotli's best quality, which takes a minute.
// CI takes quality 9. Its output is 13 % longer, and so is its budget.
func TestChaptersEngineKeepsItsBudget(t *testing.T) {
	quality, budget := sweep.Size(9, brotli.BestCompression), sweep.Size(1600, 1420)
	size := packedAt(t, quality, "chapters.wasm")
	t.Logf("%.0f kB with quality %d", size, quality)
	require.LessOrEqual(t, size, float64(budget))
}
