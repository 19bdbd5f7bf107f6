package browser_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/emulation"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
)

var wall = screen{1366, 768, false}

// stopped gives the test the frames of the living log. Each call of frame is 100 ms.
const stopped = `const real = requestAnimationFrame, waiting = new Map();
	let time = 1e9, id = 1e9;
	self.requestAnimationFrame = (f) => !String(f).includes("--late") ? real(f) :
		(waiting.set(++id, f), id);
	const cancel = cancelAnimationFrame;
	self.cancelAnimationFrame = (id) => waiting.delete(id) || cancel(id);
	self.frame = () => {
		const all = [...waiting.values()];
		waiting.clear();
		time += 100;
		for (const f of all) f(time);
		return all.length;
	}`

// live lets frames pass until the page has a text, and then some more. It fails after a virtual minute.
func (p *tab) live(selector, text string, more int) {
	p.t.Helper()
	p.await("frame()")
	require.True(p.t, eval[bool](p, fmt.Sprintf(`(async () => {
		const has = () => [...document.querySelectorAll(%q)].some((e) => e.textContent.includes(%q));
		const step = () => (frame(), new Promise((done) => setTimeout(done)));
		for (let n = 0; n < 600 && !has(); n++) await step();
		const found = has();
		for (let n = 0; n < %d; n++) await step();
		await Promise.all(document.getAnimations().map((a) => a.finished));
		return found;
	})()`, selector, text, more)), "%s: %s", text, p.text(".living h2"))
}

func (p *tab) moving() {
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: "light"},
		{Name: "prefers-reduced-motion", Value: "no-preference"},
	}})
}

// covering lists the names of messages that reach into the disc of a server.
const covering = `[...document.querySelectorAll(".token span, .in-flight")].filter((name) => {
	const range = new Range();
	range.selectNodeContents(name);
	return [...range.getClientRects()].some((a) => [...document.querySelectorAll(".server")].some((s) => {
		const b = s.getBoundingClientRect(), r = b.width / 2, x = b.x + r, y = b.y + r;
		return Math.hypot(Math.max(a.left - x, 0, x - a.right), Math.max(a.top - y, 0, y - a.bottom)) < r;
	}));
}).map((name) => name.textContent)`

// TestLivingLog kills the leader and brings it back, in both protocols, on a wall and on a phone.
// In CI, each protocol has one of the screens.
func TestLivingLog(t *testing.T) {
	const fits = `document.documentElement.scrollHeight <= innerHeight`
	screens := []screen{wall, phone}
	for turn, device := range []string{"wall", "phone"} {
		s := screens[turn]
		for n, c := range []struct{ name, link, ballot, carries, asks string }{
			{"multi", "#living", "ballot", "Accept", "Prepare"},
			{"raft", "#living=raft", "term", "AppendEntries", "RequestVote"},
		} {
			if !sweep.Takes(n+turn, len(screens)) {
				continue
			}
			t.Run(device+"/"+c.name, func(t *testing.T) {
				p := openWith(t, s, site+c.link, stopped)
				look := func(moment string) {
					p.picture(fmt.Sprintf("living-%s-%s-%s", c.name, device, moment))
					assert.Empty(t, p.flaws(16), moment)
					assert.True(t, eval[bool](p, fits), moment)
					if s == phone {
						assert.Empty(t, eval[[]string](p, covering), moment)
					}
				}
				p.moving()
				p.live("[data-log=p1] .cell:not(.decided)", "F", 3)
				require.Equal(t, "p1 leads in "+c.ballot+" 1.", p.text(".living h2"))
				require.Equal(t, c.carries, p.text(".carries span"))
				look("steady")

				p.tap("[data-server=p1]")
				p.live("h2", "p1 has crashed", 25)
				look("crashed")
				p.live(".asks", c.asks, 3)
				require.Contains(t, p.text(".living h2"), "p2 begins "+c.ballot+" 2")
				look("election")
				p.live("[data-log=p2] .cell:not(.decided)", "I", 3)
				require.NotContains(t, p.text("[data-log=p1]"), "H")
				look("after")
				if c.name == "multi" && s == wall {
					p.picture("living")
				}
				if c.name == "multi" {
					assert.Empty(t, p.findings())
				}
				p.colours("dark")
				look("dark")

				p.colours("light")
				p.tap("Restart p1")
				p.live(".token", "Catch-up", 0)
				look("back")
				p.live("[data-log=p1] .decided", "I", 0)
				require.Contains(t, p.text(".living h2"), "p2 leads in "+c.ballot+" 2.")
			})
		}
	}
}

// TestLivingLogByKeys comes from the first screen and from the map, on the browser's own clock.
func TestLivingLogByKeys(t *testing.T) {
	p := openWith(t, wall, site, `localStorage["paxon.speed"] = "4"`)
	p.picture("living-way-in")
	p.enter(".to-living")
	p.await(`document.querySelector("[data-log=p5]")?.textContent.includes("E")`)
	p.enter(".levers .main", ".switch :last-child")
	p.await(`document.querySelector("h2").textContent === "p2 leads in term 2."`)
	require.Equal(t, "#living=raft", eval[string](p, "location.hash"))
	require.Contains(t, p.text("[data-server=p1]"), "crashed", "the scene is the same")

	p.enter("[data-server=p1]", "[aria-label=Pause]")
	require.Contains(t, p.text("[data-server=p1]"), "follower")
	p.tap("Playground")
	p.picture("living-map")
	p.tap("Watch the living log")
	p.appears(".living")
	p.visit("living=zab")
	require.Contains(t, p.text(".levers"), "There is no living log “zab”")
}

// TestLivingLogRestsAndLasts shows that reduced motion and Pause stop what moves, and that an hour adds
// nothing to the page.
func TestLivingLogRestsAndLasts(t *testing.T) {
	p := openWith(t, wall, site+"#living", stopped)
	const where = `document.querySelector(".token.carries b").getBoundingClientRect().y`
	travels := func(letter string) bool {
		p.live(".carries", letter, 0)
		before := eval[float64](p, where)
		p.live(".carries", letter, 2)
		return before != eval[float64](p, where)
	}
	require.False(t, travels("E"))
	p.moving()
	require.True(t, travels("F"))

	elements := func(minutes int, letter string) int {
		eval[bool](p, fmt.Sprintf(`for (let n = 0; n < %d; n++) paxonLiving(false, 60000, 0); true`, minutes))
		p.live(".carries", "A", 0)
		p.live(".carries", letter, 0)
		return eval[int](p, `document.querySelectorAll("*").length`)
	}
	require.Equal(t, elements(2, "B"), elements(60, "B"))
	require.Regexp(t, `\d{4}`, p.text(".slots > :last-child"))
	p.tap("[data-server=p4]")
	p.live("[data-log=p4]", "behind", 20)
	p.picture("living-after-an-hour")
	p.tap("Pause")
	p.await("frame() === 0")
}

// TestATaskHasItsButton solves the task of winter by taps, on a page without solutions. CI takes the phone.
func TestATaskHasItsButton(t *testing.T) {
	index := folder(t, paxon, "teach", "--for", "students")
	screens := map[string]screen{"wall": wall, "phone": phone}
	for _, device := range []string{"phone", "wall"}[:sweep.Size(1, len(screens))] {
		p := open(t, screens[device], index+"#story=winter&step=99")
		require.Contains(t, p.text(".gestures"), "Tap a message to deliver it")
		p.picture("task-" + device)
		p.tap("Propose Y", "Let p2 propose Y")
		p.picture("task-proposed-" + device)
		for n := 0; n < 30 && p.text(".solved") == ""; n++ {
			if p.tap("[data-message]"); p.text("dialog") != "" { // It has those of a broadcast.
				p.tap("deliver")
			}
		}
		require.Contains(t, p.text(".solved"), "Solved")

		p.visit("story=decision-stays&step=99")
		p.tap("Cut or mend", "One direction")
		assert.Empty(t, append(p.findings(), p.flaws(16)...))
		p.picture("task-links-" + device)
		p.tap("Cut p1 off")
		require.Contains(t, p.text(".severed"), "from p1 to p3 is cut")
	}
}

// TestFreePlayOffersADozen chooses Raft, crashes a process with writes in flight, and finds another variant.
// CI takes the wall.
func TestFreePlayOffersADozen(t *testing.T) {
	const cut = `[...document.querySelectorAll(".variants button, .variants span, .about")]
		.some((e) => e.scrollWidth > e.clientWidth + 1 || e.scrollHeight > e.clientHeight + 1)`
	screens := map[string]screen{"wall": wall, "phone": phone}
	for _, device := range []string{"wall", "phone"}[:sweep.Size(1, len(screens))] {
		p := open(t, screens[device], site+"#"+proposed)
		p.picture("free-" + device)
		p.tap("[data-node=p1]")
		require.Contains(t, p.text("[data-node=p1]"), "crashed", "no sheet asks about its fsync")

		p.tap(".variant")
		p.picture("variants-" + device)
		require.Equal(t, 13, eval[int](p, `document.querySelectorAll("[data-variant]").length`))
		require.False(t, eval[bool](p, cut))
		assert.Empty(t, append(p.findings(), p.flaws(16)...))
		p.tap("Raft")
		p.await(`location.hash.startsWith("#run=raft")`)
		require.Contains(t, p.text(".work"), "broadcast")
		p.tap(".variant", "All ", "Vertical Paxos", "[data-variant=vertical]")
		require.Contains(t, p.text(".about"), "Vertical Paxos")
		require.False(t, eval[bool](p, cut))
	}
}
