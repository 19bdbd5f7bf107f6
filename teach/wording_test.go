package teach_test

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/teach"
)

// TestAValueIsNotTranslated sends values that are words of the paper.
func TestAValueIsNotTranslated(t *testing.T) {
	for value, translated := range map[string]string{
		"copy": "acceptor", "round": "ballot", "instance": "slot", "L7": "slot 7",
	} {
		for run, verb := range map[string]string{"paxos consensus": "proposes", "multi all": "broadcasts"} {
			d := open(t, run)
			d.do("words", "lamport")
			d.orders(`p1 ` + verb + ` "` + value + `"`)
			var shown []byte
			for d.try(teach.Request{Op: "next"}).Notice == "" {
				view, err := json.Marshal(d.View)
				require.NoError(t, err)
				shown = append(shown, view...)
			}
			assert.Positive(t, bytes.Count(shown, []byte("Accept 1: "+value)), "%s in %s", value, run)
			assert.Zero(t, bytes.Count(shown, []byte("Accept 1: "+translated)), "%s in %s", value, run)
		}
	}
}

func TestANoticeSwapsOnlyTheTermsOfTheProtocol(t *testing.T) {
	d := open(t, "paxos consensus", "p1 proposes X in round 2", "...")
	d.do("words", "lamport")
	d.orders("p2 proposes Y")
	for _, c := range [][3]string{
		{"visit", "run=paxos&level=all&n=x", "; copy the whole link again"},
		{"order", "p1 sings", "P proposes VALUE in round N of instance N"},
		{"order", "p1 proposes Z in round 1", "p1 has used ballot 2"},
		{"order", "lose DECISION", "Prepare 3.p2.1 from p2 to p1"},
	} {
		require.Contains(t, d.try(teach.Request{Op: c[0], Text: c[1]}).Notice, c[2])
	}
}
