package browser_test

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/teach"
	"paxon/teach/stories"
)

// storyStride says that CI takes one of so many stories for a check. Package stories plays all natively.
const storyStride = 20

// TestStories plays each story on a projector, by a presenter's clicker. After each step the trace is that of
// the native run, and the screen can be read from the last row.
func TestStories(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	pictured := map[string]int{"duelling-proposers": 3, "ack-before-force": 7, "figure-19": 4} // Their steps.
	p := open(t, projector, site+"#"+proposed)
	p.press("p")
	for index, story := range all {
		if !sweep.Takes(index, storyStride) {
			continue
		}
		t.Run(story.Name, func(t *testing.T) {
			p.t = t
			scenes, err := teach.Library{}.Stage(story)
			require.NoError(t, err)
			p.visit("story=" + story.Name)
			for n, scene := range scenes {
				if len(story.Steps[n].Answers) > 0 {
					p.press("a")
					require.Contains(t, p.text(".why"), "The answer: ")
				}
				scene.Run.Seek(scene.To)
				require.Contains(t, p.text(".story h2"), fmt.Sprintf(" %d/", n+1))
				link := eval[string](p,
					frames+`.then(() => JSON.parse(paxonHandle('{"op":"link","number":1}')).link)`)
				require.Contains(t, link, "seen="+scene.Run.Hash())
				assert.Empty(t, p.flaws(27), "step %d", n+1)
				assert.Equal(t, p.height, eval[int64](p, "document.documentElement.scrollHeight"),
					"step %d", n+1)
				if pictured[story.Name] == n+1 {
					p.picture(story.Name)
				}
				p.press(kb.PageDown)
				p.rest()
			}
			require.Empty(t, p.text(".solved"))
			p.tap("Show a solution")
			p.rest()
			require.NotEmpty(t, p.text(".solved"))
		})
	}
}

// TestStudentOnAPhone answers a question, and scrolls without cutting a link.
func TestStudentOnAPhone(t *testing.T) {
	p := openLanes(t, phone, site+"#"+duel+"&step=3")
	p.colours("dark")
	p.picture("phone")
	p.tap("ackWRITE")
	require.Contains(t, p.text(".why"), "Wrong.")
	p.drag(".lanes svg", point{0, -120})
	require.Equal(t, "the story", p.text(".branches"))
}
