package browser_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/require"
)

// screen is a device.
type screen struct {
	width, height int64
	touch         bool
}

var (
	projector = screen{1920, 1080, false}
	laptop    = screen{1440, 900, false}
	phone     = screen{390, 844, true}
)

// patience is how long a tab may live. It only ends a test that hangs.
const patience = 20 * time.Minute

// tab is the page in a fresh profile. An exception, an error in the console or a request to another place
// fails its test.
type tab struct {
	screen
	t   testing.TB
	ctx context.Context
}

func open(t testing.TB, s screen, url string) *tab {
	t.Helper()
	return openWith(t, s, url, "")
}

// openLanes is open for a reader who has chosen the paper's words, and the lanes with every event.
func openLanes(t testing.TB, s screen, url string) *tab {
	t.Helper()
	return openWith(t, s, url,
		`localStorage["paxon.words"] ??= "paper"; localStorage["paxon.look"] ??= "events"`)
}

// openWith runs a script before those of the page.
func openWith(t testing.TB, s screen, url, script string) *tab {
	t.Helper()
	return openIn(chromium, t, s, url, script, chromedp.WithNewBrowserContext())
}

// openIn opens a tab in the profile of a context, unless an option asks for a new one.
func openIn(
	parent context.Context, t testing.TB, s screen, url, script string, how ...chromedp.ContextOption,
) *tab {
	t.Helper()
	ctx, closeTab := chromedp.NewContext(parent, how...)
	ctx, cancel := context.WithTimeout(ctx, patience)
	t.Cleanup(cancel)
	t.Cleanup(closeTab)
	p := &tab{s, t, ctx}
	home, _, _ := strings.Cut(url, "#")
	home = strings.TrimSuffix(home, "index.html")
	require.NoError(t, chromedp.Listen(ctx, func(event any) {
		switch e := event.(type) {
		case *runtime.EventExceptionThrown:
			t.Error(e.ExceptionDetails.Exception.Description)
		case *log.EventEntryAdded:
			if e.Entry.Level == "error" {
				t.Error(e.Entry.Text, e.Entry.URL)
			}
		case *network.EventRequestWillBeSent:
			if u := e.Request.URL; !strings.HasPrefix(u, home) && u[:5] != "data:" && u[:5] != "blob:" {
				t.Error("a request to", u)
			}
		}
	}))
	if strings.HasPrefix(url, "file:") {
		call(p, network.EmulateNetworkConditionsByRule, network.EmulateNetworkConditionsByRuleParams{
			MatchedNetworkConditions: []*network.Conditions{{Offline: true}},
		})
	}
	var options []chromedp.EmulateViewportOption
	if s.touch {
		options = append(options, chromedp.EmulateMobile, chromedp.EmulateTouch)
	}
	call(p, page.AddScriptToEvaluateOnNewDocument,
		page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
	p.colours("light")
	p.do(chromedp.EmulateViewport(s.width, s.height, options...), chromedp.Navigate(url))
	p.await(firstPicture)
	return p
}

const firstPicture = `performance.getEntriesByName("first picture")[0]?.startTime`

func (p *tab) do(actions ...chromedp.Action[chromedp.Void]) {
	p.t.Helper()
	require.NoError(p.t, chromedp.Do(p.ctx, actions...))
}

func call[P, R any](p *tab, command cdp.Command[P, R], parameters P) {
	p.t.Helper()
	_, err := chromedp.Call(p.ctx, command, parameters)
	require.NoError(p.t, err)
}

func eval[T any](p *tab, script string) T {
	p.t.Helper()
	value, err := chromedp.Run(p.ctx, chromedp.Evaluate[T](script, chromedp.EvalAwaitPromise))
	require.NoError(p.t, err, "%.300s", script)
	return value
}

// await waits until an expression is true, also across a reload.
func (p *tab) await(expression string) {
	p.t.Helper()
	require.Eventually(p.t, func() bool {
		is, err := chromedp.Run(p.ctx, chromedp.Evaluate[bool]("Boolean("+expression+")"))
		return is && err == nil
	}, patience/4, 50*time.Millisecond, expression)
}

// frames is a promise of the next layout, after observers of sizes have run.
const frames = `new Promise((done) => requestAnimationFrame(() => setTimeout(done, 0, true)))`

func (p *tab) colours(scheme string) {
	call(p, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{
		{Name: "prefers-color-scheme", Value: scheme}, {Name: "prefers-reduced-motion", Value: "reduce"},
	}})
}

// visit changes the fragment of the address.
func (p *tab) visit(fragment string) {
	p.t.Helper()
	eval[bool](p, fmt.Sprintf(`new Promise((done) => {
		addEventListener("hashchange", () => done(true), {once: true});
		history.replaceState(null, "", "#-");
		location.hash = %q;
	})`, fragment))
	p.rest()
	require.Empty(p.t, p.text(".notice"))
}

// rest waits until the engine has loaded, and is not busy with a long run.
func (p *tab) rest() {
	p.t.Helper()
	eval[bool](p, resting)
}

const resting = `(async () => {
	while (document.querySelector(".busy, .loading")) await new Promise((done) => setTimeout(done, 10));
	return true;
})()`

// text is that of all elements that a selector finds.
func (p *tab) text(selector string) string {
	p.t.Helper()
	return eval[string](p,
		fmt.Sprintf(`[...document.querySelectorAll(%q)].map((e) => e.textContent).join("|")`, selector))
}

// shown is all text of the run on the screen.
func (p *tab) shown() string {
	eval[bool](p, frames) // The words of a chip depend on its room.
	return p.text(".sentence, .card, .node, .flying .chip, .lanes text, .what, .fall, .properties, .time")
}

func (p *tab) press(keys string) { p.strike(keys, chromedp.ModifierNone) }
func (p *tab) shift(keys string) { p.strike(keys, chromedp.ModifierShift) }

// strike sends the text of a key with its keydown, as a keyboard does. So a page can prevent it.
func (p *tab) strike(keys string, modifier chromedp.Modifier) {
	for _, key := range keys {
		events := kb.Encode(key)
		events[0].Text = events[1].Text
		for _, e := range []*input.DispatchKeyEventParams{events[0], events[len(events)-1]} {
			e.Modifiers |= int64(modifier)
			call(p, input.DispatchKeyEvent, *e)
		}
	}
}

type point struct{ X, Y float64 }

// find scrolls to an element and returns its middle. The name is a selector that begins with "." or "[",
// or the beginning of a button's label.
func (p *tab) find(name string) point {
	p.t.Helper()
	return eval[point](p, fmt.Sprintf(`(async (name) => {
		await %[2]s;
		const root = document.querySelector("dialog") ?? document;
		const element = /^[.[]/.test(name) ? root.querySelector(name) :
			[...root.querySelectorAll("button, a, summary")]
				.find((b) => (b.ariaLabel ?? b.textContent).startsWith(name));
		if (!element) throw Error("there is no " + name);
		(element.closest(".lanes") ?? element).scrollIntoView({block: "center"});
		await %[2]s;
		const box = element.getBoundingClientRect();
		return {X: box.x + box.width / 2, Y: box.y + box.height / 2};
	})(%[1]q)`, name, frames))
}

// The phases of a gesture.
const (
	down = iota
	move
	up
)

// pointer is one phase of a gesture, by finger or by mouse.
func (p *tab) pointer(phase int, at point) {
	if !p.touch {
		call(p, input.DispatchMouseEvent, input.DispatchMouseEventParams{
			Type: []input.DispatchMouseEventType{"mousePressed", "mouseMoved", "mouseReleased"}[phase],
			X:    at.X, Y: at.Y, Button: "left", ClickCount: 1,
		})
		return
	}
	points := []*input.TouchPoint{{X: at.X, Y: at.Y}}
	if phase == up {
		points = points[:0]
	}
	call(p, input.DispatchTouchEvent, input.DispatchTouchEventParams{
		Type:        []input.DispatchTouchEventType{"touchStart", "touchMove", "touchEnd"}[phase],
		TouchPoints: points,
	})
}

// tapping notes the next click. It keeps a press of "next" short, however late a busy machine ends it.
const tapping = `onpointerdown = ({target}) => {
	onpointerdown = null;
	if (target.textContent === "next ▶") dispatchEvent(new PointerEvent("pointercancel"));
}, onclick = onchange = () => { self.clicked = true }, self.clicked = false`

// tap taps or clicks elements, one after the other.
func (p *tab) tap(names ...string) {
	p.t.Helper()
	for _, name := range names {
		at := p.find(name)
		eval[bool](p, tapping)
		p.pointer(down, at)
		p.pointer(up, at)
		p.await("self.clicked")
	}
}

func (p *tab) drag(name string, by point) {
	p.t.Helper()
	at := p.find(name)
	for n, phase := range []int{down, move, move, up} {
		part := min(1, float64(n)/2)
		p.pointer(phase, point{at.X + by.X*part, at.Y + by.Y*part})
	}
	eval[bool](p, frames)
}

// link is the one that the page offers.
func (p *tab) link() string {
	p.tap("Link")
	defer p.tap("Close")
	return eval[string](p, `document.querySelector("dialog input").value`)
}

// export downloads a file from the sheet of exports.
func (p *tab) export(button, file string) []byte {
	p.t.Helper()
	dir := p.t.TempDir()
	_, err := chromedp.CallBrowser(p.ctx, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
		Behavior: "allow", DownloadPath: dir, BrowserContextID: chromedp.FromContext(p.ctx).BrowserContextID,
	})
	require.NoError(p.t, err)
	p.tap("Export", button)
	defer p.tap("Close")
	var data []byte
	require.Eventually(p.t, func() bool {
		data, _ = os.ReadFile(filepath.Join(dir, file))
		return len(data) > 0
	}, patience/4, 20*time.Millisecond, file)
	return data
}

// upload opens the file of a schedule.
func (p *tab) upload(file string) {
	file, err := filepath.Abs(file)
	require.NoError(p.t, err)
	p.tap("Export")
	p.do(chromedp.SetUploadFiles(chromedp.CSS("[type=file]"), []string{file}))
	p.await(`!document.querySelector("dialog")`)
}

// picture writes a screenshot, if the flag asks for them.
func (p *tab) picture(name string) {
	if *pictures != "" {
		eval[bool](p, frames)
		data, err := chromedp.Run(p.ctx, chromedp.CaptureScreenshot())
		require.NoError(p.t, err)
		require.NoError(p.t, os.WriteFile(filepath.Join(*pictures, name+".png"), data, 0o644))
	}
}
