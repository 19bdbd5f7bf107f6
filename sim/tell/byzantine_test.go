package tell_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim"
	"paxon/sim/tell"
)

// The flows of docs/flows/README.md cover the usual texts. These are the rare ones.
func TestByzantineLabels(t *testing.T) {
	for text, label := range map[string]string{
		`VERIFY(L2,v3,#3fa9)`:                      "VERIFY v3: #3fa9",
		`ACCEPT!(L2,v3,17 bytes)`:                  "ACCEPT! v3",
		`ACCEPT!(L2,v3,#3fa9=no-op)`:               "ACCEPT! v3: no-op",
		`ACCEPTED(L2,v3,#3fa9=["a,v9" "b"],again)`: "ACCEPTED v3 again: a,v9, b",
		`ACCEPTED(E1,1.p3.1,4+["a,v9,#b"])`:        "ACCEPTED 1.p3.1: a,v9,#b",
		"STATUS(v2,next=L7)":                       "STATUS",
		"OPEN(yes)":                                "OPEN(yes)",
	} {
		assert.Equal(t, label, tell.Label(text))
	}
}

func TestLiesAreTold(t *testing.T) {
	for sentence, e := range map[string]sim.TraceEvent{
		"p2 lies from now on":     {Event: "liar", Process: 2},
		"p2 equivocates for 40ms": {Event: "liar", Process: 2, Text: "equivocates for 40ms"},
		"p2 convicts p1":          {Event: "fact", Process: 2, Text: "convicts(p1,L3,v1)"},
		"p2 sends OPEN v2 to p1 as a lie": {
			Event: "send", From: 2, To: 1, Text: "OPEN(v2,L1,0 forced)", Reason: "lie",
		},
	} {
		assert.Equal(t, sentence, tell.Sentence(e))
	}
}
