package tables

import (
	"cmp"
	"context"
	"fmt"
	"math"

	"paxon/bench/expected"
	"paxon/bench/regions"
)

// simulateRegions returns the rows of all tables of regions, each with the name of its table.
func simulateRegions(all []survey) (rows []Row, verdicts []expected.Verdict, err error) {
	out, verdicts, err := new(runner).regions(context.Background(), all)
	for _, t := range out.Tables {
		for _, r := range t.Rows {
			r.Name = t.Name + ": " + r.Name
			rows = append(rows, r)
		}
	}
	return rows, verdicts, err
}

// wholeRows has a point for each row, with the values of all its columns.
func wholeRows(rows []Row) (all []expected.Point) {
	for _, r := range rows {
		p := expected.Point{Line: r.Name, At: "each column"}
		for _, c := range r.Cells {
			p.Values = append(p.Values, c.Values...)
		}
		all = append(all, p)
	}
	return all
}

// judgeModel notes whether a variant takes as long as computed, and says so in a line.
func (s *survey) judgeModel(m regions.Model, deviation float64) string {
	v := expected.Verdict{
		Of: s.name("alone"), Claim: fmt.Sprintf("%s against %q", m.Variant, m.Name),
		Expected: "within 5 % at each place", Came: fmt.Sprintf("up to %.1f %% apart", 100*deviation),
		OK: deviation <= 0.05,
	}
	s.verdicts = append(s.verdicts, v)
	if v.OK {
		return fmt.Sprintf("agrees: %s, %s", v.Claim, v.Came)
	}
	return fmt.Sprintf("differs: %s, %s; docs/regions.md says what the formulas leave out", v.Claim, v.Came)
}

// judgeAims notes whether the family meets its aims, and returns them as a table.
func (s *survey) judgeAims() Table {
	t := Table{
		Name: s.name("aims"), Title: "The aims of the Paxos family, as ratios of mean latencies",
		Columns:    []string{"ms", "against ms", "ratio", "aim"},
		Conditions: []string{"under load: " + regions.Usual().String()},
	}
	judge := func(claim string, came, against, aim float64, differs string) {
		v := expected.Verdict{
			Of: t.Name, Claim: claim, Expected: fmt.Sprintf("a ratio below %g", aim), Differs: differs,
			Came: fmt.Sprintf("%.3f", came/against), OK: came/against < aim,
		}
		s.verdicts = append(s.verdicts, v)
		word := "met: "
		if !v.OK {
			word = "missed: "
			t.Conditions = append(t.Conditions, word+cmp.Or(differs, claim))
		}
		cells := []Cell{one(came), one(against), one(came / against), one(aim)}
		t.Rows = append(t.Rows, Row{word + claim, Simulated, cells})
	}
	for _, name := range []string{regions.TwoVotes, regions.Fast} {
		if r, found := s.result(name); found {
			judge(name+" against the default, alone", r.Alone.Delivered.Mean(),
				s.results[0].Alone.Delivered.Mean(), 0.6, "")
		}
	}
	if r, found := s.result(regions.Mencius); found {
		judge(regions.Mencius+" against the default, under load", r.Under.Delivered.Mean(),
			s.results[0].Under.Delivered.Mean(), 0.75, "")
	}
	led := math.Inf(1)
	for _, r := range s.results {
		if !r.Leaderless() && r.Cluster.Led() {
			led = min(led, r.Under.Delivered.Mean())
		}
	}
	if r, found := s.result(regions.Generalized); found {
		judge("generalized, stable, against the best variant with a leader, under load",
			r.Under.Stable.Mean(), led, 1, "a seal or a recovery holds up all commands in flight")
	}
	return t
}
