//go:build long

package teach_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

func TestALinkThatWasCutSaysSo(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X", "p3 crashes", "cut p1 > p2", "mend")
	d.do("onward", "")
	link := d.do("link", "").Link
	for end := strings.Index(link, "seen=") + len("seen="); end < len(link); end++ {
		cut := link[:end]
		require.Contains(t, d.try(teach.Request{Op: "visit", Text: cut}).Notice, "incomplete", cut)
	}
	const earlier = "run=paxos&level=consensus&events=9&do=call,r1,p1,mpr"
	require.Contains(t, d.try(teach.Request{Op: "visit", Text: earlier}).Notice, "incomplete")
}

func TestTheUsersTextSurvivesALink(t *testing.T) {
	link := open(t, "paxos all", `p1 broadcasts "#1."`, ">").do("link", "").Link
	require.Equal(t, link, load(t, link, teach.Content{}).do("link", "").Link)

	for _, name := range []string{"paxos (part 1)", "etc.", "c#", `"a"`, "<b>"} {
		content := homework()
		content.Stories[0].Name = name
		alone := "story=" + strings.NewReplacer("+", "%20", "%29", ")").Replace(url.QueryEscape(name))
		for _, text := range []string{alone, alone + ").", alone + `">`, alone + "&step=2"} {
			require.Equal(t, name, load(t, text, content).reloaded(content).Story.Name, text)
		}
	}
}
