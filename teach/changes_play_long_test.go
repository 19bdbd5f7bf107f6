//go:build long

package teach_test

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/internal/harness/sweep"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/stories"
)

// TestTheSearchJudgesCASPaxos searches from each version for which the page offers it.
func TestTheSearchJudgesCASPaxos(t *testing.T) {
	for _, c := range menuOfChanges() {
		d := open(t, atItsLevel(c.Name))
		if !d.Hunted {
			continue
		}
		t.Run(c.Name, func(t *testing.T) {
			d.t = t
			reply := d.try(teach.Request{Op: "hunt", Text: d.do("link", "").Link})
			if !strings.HasPrefix(c.Group, "Broken") {
				require.Contains(t, reply.Notice, "no further property fell", reply.Link)
				return
			}
			require.Empty(t, reply.Notice)
			d.do("adopt", reply.Link)
			require.NotNil(t, d.Fall)
		})
	}
}

// lostUpdate lets a tombstone that is left at p2 win against a later value.
func lostUpdate() teach.Story {
	return teach.Story{Name: "cas-lost-update", Steps: []teach.Step{{Orders: []string{
		"open caspaxos/no-fast-forward register", "p1 sets X", "until p1 answers", "p3 deletes",
		"until p3 answers", "p3 collects", "until p3 sends REMOVE", "hold REMOVE to p2",
		"until p3 receives REMOVED from p1", "cut p1 | p2", "p1 sets Y", "until p1 answers", "p2 reads",
		"until p2 answers",
	}}}}
}

// TestAStoryBreaksWhatNoSearchFinds shows that a student can break each mistake of CASPaxos in the menu. It
// also shows that the menu has each version of the stories.
func TestAStoryBreaksWhatNoSearchFinds(t *testing.T) {
	all, err := stories.All()
	require.NoError(t, err)
	all = append(all, lostUpdate())
	falls := map[string]bool{}
	for _, story := range all {
		if !strings.HasPrefix(story.Name, "cas-") {
			continue
		}
		scenes, err := teach.Library{}.Stage(story)
		require.NoError(t, err)
		for _, scene := range scenes {
			scene.Run.Seek(scene.To)
			name := scene.Run.Link().Schedule.Variant
			falls[name] = falls[name] || len(scene.Run.Session().Fallen()) > 0
			assert.Contains(t, variantsOf(teach.Library{}), name, story.Name)
		}
	}
	for _, c := range menuOfChanges() {
		if strings.HasPrefix(c.Group, "Broken") && !open(t, atItsLevel(c.Name)).Hunted {
			assert.True(t, falls[c.Name], c.Name)
		}
	}
}

// TestCASPaxosSurvivesClicks clicks at random. The link then gives the same view elsewhere.
func TestCASPaxosSurvivesClicks(t *testing.T) {
	random := rand.New(rand.NewPCG(23, 0))
	for _, c := range menuOfChanges() {
		for range sweep.Size(2, 12) {
			d := open(t, atItsLevel(c.Name))
			for range 120 {
				d.try(clickOnChanges(random, d.View))
			}
			d.do("unfold", "")
			link := d.do("link", "").Link
			require.NoError(t, followed(t, link).Session().Ended(), link)
			if !strings.HasPrefix(c.Group, "Broken") {
				require.Nil(t, d.Fall, link)
			}
			other := load(t, link, teach.Content{})
			other.Branches, other.Branch, other.Picture.Name = d.Branches, d.Branch, d.Picture.Name
			other.Record.Name = d.Record.Name
			require.Equal(t, d.View, other.View, link)
		}
	}
}

// clickOnChanges is click, with the calls that take no value, and with waves that let calls end.
func clickOnChanges(random *rand.Rand, v *teach.View) teach.Request {
	call, card := v.Calls[random.IntN(len(v.Calls))], v.Cards[random.IntN(len(v.Cards))]
	n := random.IntN(8)
	switch {
	case n == 0 && !call.Payload:
		return teach.Request{Op: "order", Text: card.Name + " " + call.Name + "s"}
	case n < 3:
		return teach.Request{Op: "wave"}
	}
	return click(random, v)
}

func followed(t *testing.T, fragment string) *teach.Run {
	t.Helper()
	link, err := teach.ParseLink(fragment)
	require.NoError(t, err)
	r, err := teach.Library{}.Follow(link)
	require.NoError(t, err)
	return r
}

// TestAnExportedTestOfCASPaxosRuns runs the test, and then runs it with the mistake mended.
func TestAnExportedTestOfCASPaxosRuns(t *testing.T) {
	d, dir := twoAnswers(t), t.TempDir()
	files := d.do("export", "test").Files
	run := func(variant string) (string, error) {
		for _, f := range files {
			text := strings.ReplaceAll(f.Text, d.Variant, variant)
			require.NoError(t, os.WriteFile(filepath.Join(dir, f.Name), []byte(text), 0o644))
		}
		test := filepath.Join(dir, "schedule_test.go")
		out, err := exec.CommandContext(t.Context(), "go", "test", "-v", test).CombinedOutput()
		return string(out), err
	}
	out, err := run(d.Variant)
	require.NoError(t, err, out)
	require.Contains(t, out, d.Fall.Name)

	out, err = run("caspaxos")
	require.Error(t, err, out)
	require.Contains(t, out, `the property that falls is ""`)
}

func TestCASPaxosOffersOnlyThePossibleCalls(t *testing.T) {
	grows := func(d *desk) bool {
		return slices.ContainsFunc(d.Calls, func(c sim.Call) bool { return c.Name == "grow" })
	}
	require.False(t, grows(open(t, "caspaxos register")))

	d := open(t, "caspaxos=3 register", "p1 appends X")
	require.True(t, grows(d))
	require.NotEmpty(t, d.Cards[0].Refuses["read"], "its append is open")
	require.Empty(t, d.Cards[1].Refuses["read"])
	require.Contains(t, d.Cards[4].Refuses["read"], "no member")

	d.orders("...", "p2 grows", "...")
	require.False(t, grows(d))
	require.Empty(t, d.Cards[4].Refuses["read"])
}
