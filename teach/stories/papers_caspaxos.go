package stories

import (
	"slices"
	"strings"

	"paxon/caspaxos/caspaxostest"
	"paxon/teach"
	"paxon/teach/internal/changes"
	"paxon/teach/scene"
)

// changeSheet is what the handout says of CASPaxos.
type changeSheet struct {
	Rules      []scene.Line
	Properties []teach.Property
}

func (p Printer) changeSheet() *changeSheet {
	return &changeSheet{
		Rules: p.CASPaxos(),
		Properties: promises(caspaxostest.Theorem1, caspaxostest.ExactlyOnce, caspaxostest.Linearizability,
			caspaxostest.Removal),
	}
}

// CASPaxos is that protocol as the page states it, with the rules for deletion and members.
func (p Printer) CASPaxos() []scene.Line { return p.rulesOf("run=" + changes.Name + "&level=register") }

// runsCASPaxos says whether a story opens a run of CASPaxos, sound or broken.
func runsCASPaxos(c chapter) bool {
	opens := func(order string) bool {
		variant, is := strings.CutPrefix(order, "open ")
		return is && changes.Is(variant)
	}
	return slices.ContainsFunc(c.Steps, func(s teach.Step) bool {
		return slices.ContainsFunc(s.Orders, opens)
	})
}

func lacksCASPaxos(c chapter) bool { return !runsCASPaxos(c) }
