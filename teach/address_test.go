package teach_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// homework is a story whose task is to decide without p2.
func homework() teach.Content {
	return teach.Content{Stories: []teach.Story{{
		Name: "a",
		Steps: []teach.Step{
			{Text: "One.", Orders: []string{"open crash-stop consensus", "p1 proposes X"}},
			{Text: "Two.", Orders: []string{"until p1 decides X"}},
		},
		Task: teach.Task{
			Text: "Three.", Goals: []string{"p1 decides X", "never p2 receives"},
			Solution: []string{"cut p2 |", "until p1 decides X"},
		},
	}}}
}

func (d *desk) reloaded(content teach.Content) *desk {
	d.t.Helper()
	link := d.do("link", "").Link
	again := load(d.t, link, content)
	require.Equal(d.t, link, again.do("link", "").Link)
	require.Equal(d.t, d.Event, again.Event)
	return again
}

func TestAReloadKeepsTheLesson(t *testing.T) {
	d := load(t, "story=a&step=2", homework())
	d.do("back", "")
	require.Equal(t, d.Story, d.reloaded(homework()).Story, "within a step")

	d.orders("p3 crashes")
	require.True(t, d.reloaded(homework()).Story.Away)

	d = load(t, "story=a&step=3", homework())
	d.orders("p2 crashes")
	d = d.reloaded(homework())
	require.False(t, d.Story.Solved)
	d.do("onward", "")
	require.True(t, d.reloaded(homework()).Story.Solved)
}

func TestOnlyTheLearnersOwnRunSolvesATask(t *testing.T) {
	solves := func(fragment string) error {
		link, err := teach.ParseLink(fragment)
		require.NoError(t, err)
		return teach.Library{}.Solves(link, homework().Stories[0])
	}
	d := load(t, "story=a&step=3", homework())
	d.orders("p2 crashes")
	require.ErrorContains(t, solves(d.do("link", "").Link), "p1 decides X")
	d.do("onward", "")
	require.NoError(t, solves(d.do("link", "").Link))

	d.do("again", "")
	d.do("solve", "")
	require.True(t, d.Story.Solved)
	require.False(t, d.Story.Earned)
	require.Equal(t, "story=a&step=3", d.do("link", "").Link)
	require.ErrorContains(t, solves("story=a&step=3"), "a link with a run")

	other := open(t, "crash-stop consensus", "p2 crashes", "p1 proposes X")
	other.do("onward", "")
	alone := "story=a&step=3&" + other.do("link", "").Link
	require.ErrorContains(t, solves(alone), "does not begin as the task")
	d.do("visit", alone)
	require.False(t, d.Story.Solved)
	require.Contains(t, d.Story.Lost, "before the point where the task begins")
}

func TestLinksOfEarlierReleasesOpen(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X", ">")
	for _, at := range []int{d.Event, 0} {
		d.ask(teach.Request{Op: "seek", Number: at})
		fields := strings.Split(d.do("link", "").Link, "&")
		hashLast := strings.Join(append(append(fields[:1:1], fields[2:]...), fields[1]), "&")
		require.Equal(t, at, load(t, strings.Replace(hashLast, "&at=0", "", 1), teach.Content{}).Event)
	}
}

func TestLinksOpenAsMailAndChatPassThemOn(t *testing.T) {
	d := open(t, "fall+spring all", `p1 broadcasts "a,b; 5%."`, "cut p1 | p2", ">", ">")
	link := d.do("link", "").Link
	head, rest, _ := strings.Cut(link, "&do=")
	do, at, _ := strings.Cut(rest, "&")
	for _, text := range []string{
		head + "&do=" + url.QueryEscape(do) + "&" + at,
		url.QueryEscape(link),
		"https://example.org/paxon/%23" + link,
		strings.ReplaceAll(link, "&", "&amp;"),
		strings.ReplaceAll(link, "&", "&amp;amp;"),
		strings.ReplaceAll(link, "+", "%20"),
		link[:60] + "\r\n> " + link[60:] + "\n",
		link + "&utm_source=x&utm_medium=y",
		link + "?fbclid=x",
		link + "&words=lamport&lecture=90",
		link + ").",
		link + "%3E,",
		link + "&",
	} {
		require.Equal(t, link, load(t, text, teach.Content{}).do("link", "").Link, text)
	}
	require.Equal(t, 2, load(t, "#story=a&amp;step=2).", homework()).Story.Step)
}

func TestARefusalNamesTheOneMistake(t *testing.T) {
	d := open(t, "paxos consensus")
	for field, notice := range map[string]string{
		"n=0":               "0 processes: expected at most 9, and at least 1",
		"n=99":              "99 processes: expected at most 9, and at least 1",
		"window=2000000000": "the run has window=2000000000: expected 1 to",
		"events=999999999":  "the run has events 999999999: expected 0 to",
	} {
		reply := d.try(teach.Request{Op: "visit", Text: "run=paxos&level=all&" + field})
		require.Contains(t, reply.Notice, notice)
	}
}
