package tell_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/sim/tell"
)

var labels = map[string]string{
	"READ(L1,2.p1.1)":                 "READ 2.p1.1",
	"READ(L1,2.p1.1+1)":               "READ 2.p1.1 #1",
	"ackREAD(L1,2.p1.1,0,⊥)":          "ackREAD 2.p1.1: ⊥",
	`ackREAD(L1,2.p1.1,1.p2.1,"X")`:   "ackREAD 2.p1.1: X@1.p2.1",
	`WRITE(L3,2.p1.1,"[a,b)")`:        "WRITE 2.p1.1: [a,b)",
	`WRITE(L3,2.p1.1,"\xc0")`:         "WRITE 2.p1.1: no-op",
	"ackWRITE(L1,2.p1.1,permitted)":   "ackWRITE 2.p1.1 +permission",
	"nackREAD(L1,1.p1.1<2.p2.1)":      "nackREAD 1.p1.1 < 2.p2.1",
	"write(1, X)":                     "write 1: X",
	"PULL(L2)":                        "PULL",
	"ACK":                             "ACK",
	`propose(1.p1.1, "X")`:            "propose 1.p1.1: X",
	"read(1.p1.1)":                    "read 1.p1.1",
	`propose(1.p1.1) commit ["X"]`:    "decided X",
	"read(1.p1.1) commit ⊥":           "read ⊥",
	"write(1.p1.1) commit":            "written",
	"write(1.p1.1) abort by 2.p2.1":   "abort by 2.p2.1",
	"copy(read=1.p1.1,written=0,⊥)":   "promised 1.p1.1",
	`copy(read=0,written=1.p1.1,"X")`: "promised 1.p1.1, X@1.p1.1",
	`["m1" "m2"]`:                     "m1 m2",
	"[]":                              "no-op",
	"Mine(Field:1 Another:2 Third:3)": "Mine(Field:1 Another:2 Thir…",
}

func TestLabel(t *testing.T) {
	for text, expected := range labels {
		assert.Equal(t, expected, tell.Label(text))
	}
}
