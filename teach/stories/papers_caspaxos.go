package stories

import (
	"slices"
	"strings"

	"paxon/caspaxos/caspaxostest"
	"paxon/internal/tooling/scene"
	"paxon/teach"
	"paxon/teach/internal/changes"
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
func (p Printer) runsCASPaxos(c chapter) bool {
	library := p.Library
	if c.Standard {
		library = teach.Library{}
	}
	opens := func(order string) bool {
		words := strings.Fields(order)
		if len(words) < 2 || words[0] != "open" {
			return false
		}
		onlyLevel, _ := library.Setting(words[1]) // A program's own season of that name has all levels.
		return changes.Is(words[1]) && onlyLevel != ""
	}
	return slices.ContainsFunc(c.Steps, func(s teach.Step) bool {
		return slices.ContainsFunc(s.Orders, opens)
	})
}

func (p Printer) lacksCASPaxos(c chapter) bool { return !p.runsCASPaxos(c) }
