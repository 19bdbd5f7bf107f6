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
	// OtherConfiguration says that the configurations differ. The messages may be the same.
	OtherConfiguration bool `json:"otherConfiguration,omitempty"`
}

// findDifferences collects the differences of all answers.
func (v *overview) findDifferences(answers []answer[client.Status]) {
	for _, a := range answers {
		for _, p := range a.value.Peers {
			if p.Differs.First > 0 {
				v.Differences = append(v.Differences,
					difference{a.value.Process, p.ID, p.Differs, p.OtherConfiguration})
			}
		}
	}
}

// findSplit notes whether the answers are of two clusters of one name. Each side needs more processes than
// may lie.
func (v *overview) findSplit(answers []answer[client.Status]) {
	sides := map[process.ID]bool{}
	for _, a := range answers {
		against := map[process.ID]bool{}
		for _, b := range answers {
			if err := a.value.CheckOrder(b.value); err != nil {
				if against[b.value.Process] = true; len(against) > v.liars() {
					sides[a.value.Process] = true
				}
				if len(sides) > v.liars() && !v.diverged() {
					v.split, v.Problems = true, append(v.Problems, err.Error())
				}
			}
		}
	}
}

func (v *overview) liars() int {
	if v.Byzantine == nil {
		return 0
	}
	return max(v.Byzantine.Liars, 0)
}

// diverged reports whether there is a split, or more processes report a difference than may lie.
func (v *overview) diverged() bool {
	by := map[process.ID]bool{}
	for _, d := range v.Differences {
		by[d.Process] = true
	}
	return v.split || len(by) > v.liars()
}

// differencesText is a paragraph, or empty if all orders are the same.
func (v *overview) differencesText() string {
	if len(v.Differences) == 0 {
		return ""
	}
	var b strings.Builder
	for _, d := range v.Differences {
		what := "delivered other messages, first"
		if d.OtherConfiguration {
			what = "another configuration, and differs"
		}
		fmt.Fprintf(&b, "\n%v reports that %v has %s in %v.",
			d.Process, d.Peer, what, node.Interval(d.Interval))
	}
	return b.String() + "\nSee \"The orders differ\" in docs/recovery.md.\n"
}
