package browser_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// twice fails in any run with two requests. p1 delivers a pair, and keeps telling the others the reverse
// order. They deliver at the first repetition.
const twice = `from kit import Process

class Node(Process):
    waiting, heard = [], []

    def on_request(self, value):
        self.send(1, {"type": "Ask", "value": value})

    def on_message(self, sender, m):
        if m["type"] == "Ask":
            self.waiting = sorted({m["value"], *self.waiting})
            if len(self.waiting) == 2:
                for v in self.waiting:
                    self.deliver(v)
                self.order = {"type": "Order", "round": 7, "values": self.waiting[::-1], "note": "<b>"}
                self.on_timer("again")
        elif m in self.heard:
            self.log("heard it twice")
            self.deliver(m["values"][0])
        self.heard = self.heard + [m]

    def on_timer(self, name):
        for p in self.others:
            self.send(p, self.order)
        self.set_timer("again", 100)

Node().run()
`

// TestAFailedProject holds the page and the picture against run.txt, and tries all that the page offers.
func TestAFailedProject(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "log")
	command(t, paxon, "lab", "start", "log", "--language", "python", dir)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "node.py"), []byte(twice), 0o600))
	url, stop, err := serve(exec.Command(paxon, "lab", "check", "--stage", "1", "--open", dir))
	require.NoError(t, err)
	t.Cleanup(stop)
	p := open(t, laptop, url)
	p.appears(".step")
	file := func(name string) string {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		return string(text)
	}

	step := p.text(".step pre")
	require.Contains(t, file("run.txt"), step)
	m := regexp.MustCompile(`(p\d) gets from p1: Order\(round=7, values=\["(x\d+)","(x\d+)"\], ` +
		`note="<b>"\)\s+logs: heard it twice\s+delivers`).FindStringSubmatch(step)
	require.NotNil(t, m, step)
	culprit, first, second := m[1], m[3], m[2]
	label := "Order round=7: " + second + " " + first
	assert.Contains(t, p.text(".sentence"), label)
	assert.Equal(t, 2, strings.Count(p.text(".lanes text"), label), "the repetition has an effect")
	svg := regexp.MustCompile("<[^>]*>").ReplaceAllString(file("verdict.svg"), "")
	assert.Equal(t, 2, strings.Count(svg, label))
	assert.Equal(t, first+"|"+second, p.text("[data-lane=p1] .square.delivered"))
	assert.Equal(t, second, p.text("[data-lane="+culprit+"] .square.delivered"))
	assert.Empty(t, append(p.findings(), p.flaws(16)...))
	p.picture("project")

	const enabled = `main button:not(.term, :disabled), footer button:not(:disabled)`
	buttons := eval[int](p, fmt.Sprintf(`document.querySelectorAll(%q).length`, enabled))
	for n := buttons - 1; n >= 0; n-- { // The first one has the hints, and may vanish.
		p.visit("")
		name := eval[string](p, fmt.Sprintf(`(async (b) => (b.click(), await %s, b.textContent))(
			document.querySelectorAll(%q)[%d])`, frames, enabled, n))
		assert.Empty(t, p.text(".notice"), name)
		assert.NotRegexp(t, "crash|cut|broadcast|lose", p.text("dialog button"), name)
		if p.text("dialog") != "" {
			p.tap("Close")
		}
	}
	p.visit("")
	p.press("1crbxldhfe")
	p.drag(".lanes", point{0, 150})
	assert.Empty(t, p.text(".notice, dialog"))

	p.press(kb.ArrowLeft)
	p.await(`location.hash.includes("your-program")`)
	step = p.text(".step pre")
	p.do(chromedp.Reload())
	p.await(firstPicture)
	p.appears(".step")
	assert.Equal(t, step, p.text(".step pre"))
	assert.Contains(t, p.text(".banner"), "Agreement", "free play would offer requests")
	assert.Contains(t, string(p.export("The whole run as a diagram: SVG", "diagram.svg")), "round=7")

	small := open(t, phone, url)
	small.appears(".step")
	assert.Empty(t, small.flaws(16))
	small.picture("project-phone")
}
