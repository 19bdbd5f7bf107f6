package teach

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/tooling/scene"
	"paxon/register"
)

// The most rounds and instances that a table shows.
const (
	mostRounds    = 5
	mostInstances = 5
)

// grids lists the tables of the present event. The first one is the most telling.
func (r *Run) grids(l register.Instance, all []*ballot) []scene.Grid {
	if r.hasTerms() {
		return r.replicaGrids()
	}
	if histories := r.historyGrid(); len(histories.Rows) > 0 {
		return []scene.Grid{histories}
	}
	rounds, log := r.roundGrid(all), r.logGrid()
	if l > 1 || len(log.Head) > 2 {
		rounds.Title += r.plainly(fmt.Sprintf(" in instance %d", l))
	}
	switch {
	case len(all) == 0 && slices.ContainsFunc(log.Rows, decides): // The trace does not tell the votes.
		return []scene.Grid{log}
	case len(all) == 0:
		return nil
	case len(log.Head) <= 2:
		return []scene.Grid{rounds}
	case len(all) > 1:
		return []scene.Grid{rounds, log}
	}
	return []scene.Grid{log, rounds}
}

func decides(row scene.Row) bool {
	return slices.ContainsFunc(row.Cells, func(c scene.Cell) bool {
		return c.State != "" && c.State != "proposed"
	})
}

// voters lists the lanes that hold copies.
func (r *Run) voters() (lanes []int) {
	for disk := range r.setting.Disks {
		lanes = append(lanes, r.chart().diskLane(disk+1))
	}
	if len(lanes) == 0 {
		for _, p := range r.acceptors() {
			lanes = append(lanes, int(p))
		}
	}
	return lanes
}

func (r *Run) roundGrid(all []*ballot) scene.Grid {
	g := scene.Grid{Title: "Who has accepted what", Head: []string{r.plainly("round")}}
	if r.byzantine() {
		g.Head[0] = "view"
	}
	for _, lane := range r.voters() {
		g.Head = append(g.Head, r.lanes()[lane-1])
	}
	for _, b := range latest(all, mostRounds) {
		row := scene.Row{Name: r.plainly(b.round)}
		for _, lane := range r.voters() {
			vote := b.votes[lane]
			cell := scene.Cell{State: vote.kind, Values: slices.Concat(vote.values, b.second[lane])}
			if vote.kind == verified {
				cell.State, cell.Text = promised, verified
			} else if vote.hashed {
				cell.Values = []string{"hash"}
			}
			row.Cells = append(row.Cells, cell)
		}
		if b.chosen != nil {
			row.Note = &scene.Fact{Text: "chosen", Final: true}
		}
		g.Rows = append(g.Rows, row)
	}
	return g
}

func (r *Run) logGrid() scene.Grid {
	g := scene.Grid{Title: "The log", Head: []string{r.plainly("instance")}}
	var highest register.Instance
	var logs [][]Square
	for _, p := range r.session.World().All() {
		logs = append(logs, r.squares(p, mostInstances))
		for _, s := range logs[p-1] {
			highest = max(highest, s.Instance)
		}
	}
	first := highest - min(highest, mostInstances) + 1
	for l := first; l <= highest; l++ {
		g.Head = append(g.Head, fmt.Sprint(uint64(l)))
	}
	for n, log := range logs {
		row := scene.Row{Name: r.lanes()[n], Cells: make([]scene.Cell, len(g.Head)-1)}
		for _, s := range log {
			if s.Instance >= first && s.State != "hole" {
				values := latest(s.tokens(), mostValues)
				row.Cells[s.Instance-first] = scene.Cell{State: s.State, Values: values}
			}
		}
		if len(log) > 0 {
			g.Rows = append(g.Rows, row)
		}
	}
	return g
}

// historyGrid shows the orders of commands in the last two rounds of Generalized Paxos. Copies that agree
// share a row.
func (r *Run) historyGrid() scene.Grid {
	g := scene.Grid{Title: "The latest commands", Head: []string{r.plainly("round"), "at", "order"}}
	var rounds []*ballot
	for _, d := range r.deedsSoFar() {
		if d.kind != appended || len(d.values) == 0 {
			continue
		}
		n := slices.IndexFunc(rounds, func(b *ballot) bool { return b.round == d.round })
		if n < 0 {
			n, rounds = len(rounds), append(rounds, &ballot{round: d.round, votes: map[int]deed{}})
		}
		d.values = latest(d.values, mostValues)
		rounds[n].votes[d.lane] = d
	}
	for _, b := range latest(rounds, 2) {
		for _, s := range b.sides(appended) {
			at := scene.Cell{Text: strings.Join(r.names(s.lanes), " ")}
			if len(s.lanes) == len(r.voters()) {
				at.Text = "all"
			}
			g.Rows = append(g.Rows, scene.Row{
				Name: r.plainly(b.round), Cells: []scene.Cell{at, {State: accepted, Values: s.values}},
			})
		}
	}
	return g
}

// latest is the end of a list.
func latest[T any](all []T, most int) []T { return all[max(0, len(all)-most):] }
