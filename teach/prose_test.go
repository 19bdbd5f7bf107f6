package teach_test

import (
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/teach"
)

const (
	coursePage = "https://example.org/?course=7#"
	answerRun  = "level=consensus&events=36&do=call,r1,p1,mpropose,k1,vX%23;crash,t3.5ms,r4,p2"
	answerLink = "story=a&step=3&run=paxos&seen=8022bfc3&" + answerRun + "&at=36"
)

// answerForms maps the texts that students hand in to their fragment.
func answerForms() map[string]string {
	const hashLast = "run=paxos&" + answerRun + "&at=36&seen=8022bfc3"
	forms := map[string]string{coursePage + hashLast: hashLast}
	for _, text := range []string{
		answerLink,
		coursePage + answerLink,
		coursePage + answerLink + "&words=paper",
		coursePage + strings.ReplaceAll(answerLink, "&", "&amp;"),
		url.QueryEscape(coursePage + answerLink),
	} {
		forms[text] = answerLink
	}
	return forms
}

func TestTextAroundALinkChangesNothing(t *testing.T) {
	for link, fragment := range answerForms() {
		for _, around := range []string{
			"LINK\nStudent 101\n",
			"LINK\r\n\r\n20271234\r\n",
			"LINK\n7\n",
			"LINK\nada\n",
			"LINK\nÅsa & Bob\n",
			"LINK\nWhy? With n=3 & at=4 it fails.\n",
			"Homework #2\nLINK\n",
			"LINK\nI chose run=paxos for story=a\n",
			"LINK\nhttps://example.org/?n=5\n",
			"Task: " + coursePage + "story=a\ntodo=x\nLink:(LINK)",
			"# Homework\n\nIs it LINK? I think so.\n\n## Notes\n",
			"> LINK\n> -- \n> Ada, https://example.org/?user=ada#top\n",
		} {
			text := strings.ReplaceAll(around, "LINK", link)
			require.Equal(t, fragment, teach.Restore(text), text)
		}
	}
}

func TestALinkIsFoundInMarkupAndBesideThatOfItsTask(t *testing.T) {
	for _, around := range []string{
		"[LINK](LINK) by Ada",
		`<a href="LINK">mine</a>&nbsp;`,
		"`LINK`",
		`{\rtf1 LINK\par Ada}`,
		"Task: " + coursePage + "story=a&step=3\nAnswer: LINK",
		"LINK\n\n> Solve " + coursePage + "story=a&step=3",
	} {
		text := strings.ReplaceAll(around, "LINK", coursePage+answerLink)
		require.Equal(t, answerLink, teach.Restore(text), text)
	}
}

func TestASignedLinkMayBeWrappedAnywhere(t *testing.T) {
	for link, fragment := range answerForms() {
		for at := range len(link) {
			text := "Homework #2\n" + link[:at] + "\r\n> " + link[at:] + "\nAda\n"
			require.Equal(t, fragment, teach.Restore(text), text)
		}
	}
}

func TestANameDoesNotCompleteALinkThatWasCut(t *testing.T) {
	for end := strings.Index(answerLink, "&level"); end <= len(answerLink)-len("36"); end++ {
		link, err := teach.ParseLink(coursePage + answerLink[:end] + "\nAda\n")
		require.True(t, err != nil || link.Cut, answerLink[:end])
	}
}

func TestNotesAboutARunAreNoLink(t *testing.T) {
	_, err := teach.ParseLink("I began with run=broken/promise-lost and cut a link.")
	require.Error(t, err)
}
