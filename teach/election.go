package teach

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/omega"
	"paxon/process"
	"paxon/sim"
)

// showsDetectors says whether the election is the subject of a run: nothing else runs, or Spring is its only
// season.
func (r *Run) showsDetectors() bool {
	isSubject := r.setting.Level == sim.LevelLeader || r.subject.Variant.Name == "spring"
	return isSubject && r.subject.Rig == nil && r.session.Elects() && !r.byzantine()
}

// detectorGrid shows Ω and the election of each process.
func (r *Run) detectorGrid() scene.Grid {
	g := scene.Grid{
		Title: "Ω and the election",
		Head:  []string{"at", "restarts", "hears", "Ω trusts", "elects"},
	}
	for _, p := range r.session.World().All() {
		hears, trusts, elects := "down", "", ""
		if r.session.World().Host(p).Up() {
			hears, trusts = r.outputOf(p)
			elects = nameOrNobody(r.leader(p))
		}
		row := scene.Row{Name: p.String()}
		for _, text := range []string{fmt.Sprint(r.restarts(p)), hears, trusts, elects} {
			row.Cells = append(row.Cells, scene.Cell{Text: text})
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

// detectorFacts repeat on the stage what is unusual in the row of p, because a phone shows no panel.
func (r *Run) detectorFacts(p process.ID) (facts []scene.Fact) {
	if !r.showsDetectors() {
		return nil
	}
	if r.restarts(p) > 0 {
		facts = append(facts, scene.Fact{Text: fmt.Sprint("restarts: ", r.restarts(p))})
	}
	_, trusts := r.outputOf(p)
	if trusts != "" && trusts != nameOrNobody(r.leader(p)) {
		facts = append(facts, scene.Fact{Text: "Ω trusts " + trusts})
	}
	return facts
}

func (r *Run) restarts(p process.ID) uint64 {
	starts := uint64(r.session.World().Host(p).Incarnation())
	return max(starts, 1) - 1
}

// outputOf names the other processes that the Ω of p hears, and the one that it trusts. A text is empty if
// the detector does not tell.
func (r *Run) outputOf(p process.ID) (hears, trusts string) {
	part := as[omega.Part](r.inside(p).field("omega"))
	if part == nil || r.session.Ended() != nil {
		return "", ""
	}
	trusted, _ := part.Trusted()
	trusts = nameOrNobody(trusted)
	sourced, tells := part.(omega.Sourced)
	if !tells {
		return "", trusts
	}
	var names []string
	for _, q := range slices.Sorted(slices.Values(sourced.Sources())) {
		if q != p {
			names = append(names, q.String())
		}
	}
	if names == nil {
		return nobody, trusts
	}
	return strings.Join(names, " "), trusts
}

const nobody = "nobody"

func nameOrNobody(p process.ID) string {
	if p == 0 {
		return nobody
	}
	return p.String()
}
