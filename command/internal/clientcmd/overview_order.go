package clientcmd

import (
	"fmt"
	"strings"

	"paxon/client"
	"paxon/node"
	"paxon/process"
)

// difference is the first interval in which a process has found that a peer has delivered other messages.
type difference struct {
	Process process.ID `json:"process"`
	Peer    process.ID `json:"peer"`
	client.Interval
}

// findDifferences collects the differences of all answers.
func (v *overview) findDifferences(answers []answer[client.Status]) {
	for _, a := range answers {
		for _, p := range a.value.Peers {
			if p.Differs.First > 0 {
				v.Differences = append(v.Differences, difference{a.value.Process, p.ID, p.Differs})
			}
		}
	}
}

// differencesText is a paragraph, or empty if all orders are the same.
func (v *overview) differencesText() string {
	if len(v.Differences) == 0 {
		return ""
	}
	var b strings.Builder
	for _, d := range v.Differences {
		fmt.Fprintf(&b, "\n%v reports that %v has delivered other messages, first in %v.",
			d.Process, d.Peer, node.Interval(d.Interval))
	}
	return b.String() + "\nSee \"The orders differ\" in docs/operations.md.\n"
}
