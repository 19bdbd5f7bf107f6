package tables

import (
	"fmt"
	"io/fs"
	"math"
	"strings"

	"paxon/bench/expected"
)

// SimulatedNames lists the tables that Simulate has.
func SimulatedNames() []string { return []string{"wan", "isolation", regionsTable} }

// Simulate returns the simulated rows of a table, and the name under which they are recorded.
func Simulate(table string) (name string, rows []Row, err error) {
	rows, _, err = simulateAndJudge(table)
	return simulatedName(table), rows, err
}

func simulatedName(table string) string { return table + "-simulated" }

// simulateAndJudge returns the simulated rows of a table, and the verdicts on its claims.
func simulateAndJudge(table string) (rows []Row, all []expected.Verdict, err error) {
	simulate, claims := simulateLatencies, claimsOfLatencies
	switch table {
	case "wan":
	case "isolation":
		simulate, claims = simulateIsolation, claimsOfIsolation
	case regionsTable:
		return simulateRegions(new(runner).surveys())
	default:
		return nil, nil, fmt.Errorf("table %q: expected one of %s, which are simulated", table,
			strings.Join(SimulatedNames(), ", "))
	}
	if rows, err = simulate(); err != nil {
		return nil, nil, err
	}
	all = claims(rows)
	for i := range all {
		all[i].Of = simulatedName(table)
	}
	return rows, all, nil
}

// Points are the values of rows, in the form of expected values.
func Points(table string, rows []Row) []expected.Point {
	if table == regionsTable {
		return wholeRows(rows)
	}
	columns := regionNames()
	if table == "isolation" {
		columns = isolatedNames()
	}
	var all []expected.Point
	for _, r := range rows {
		for i, c := range r.Cells {
			all = append(all, expected.Point{Line: r.Name, At: columns[i], Values: c.Values})
		}
	}
	return all
}

// Check simulates a table. It compares the rows with the claims of the paper, and with the values that are
// recorded. The error is one of Simulate or of expected.Read.
func Check(table string, recorded fs.FS) ([]expected.Verdict, error) {
	rows, all, err := simulateAndJudge(table)
	if err != nil {
		return nil, err
	}
	name := simulatedName(table)
	should, err := expected.Read(recorded, name)
	if err != nil {
		return nil, err
	}
	return append(all, expected.Compare(name, should, Points(table, rows))), nil
}

// medians are the values of the row of a name, one for each column.
func medians(rows []Row, name string) (all []float64) {
	for _, r := range rows {
		if r.Name == name {
			for _, c := range r.Cells {
				all = append(all, c.bar().Y)
			}
		}
	}
	return all
}

// apart is the greatest difference between two rows, as a share of the first.
func apart(a, b []float64) (share float64) {
	if len(a) == 0 || len(a) != len(b) {
		return math.Inf(1)
	}
	for i := range a {
		share = max(share, math.Abs(b[i]/a[i]-1))
	}
	return share
}

// within is a verdict on how far a row is from that of the paper.
func within(claim string, paper, came []float64, share float64) expected.Verdict {
	v := expected.Verdict{
		Claim: claim, Expected: fmt.Sprintf("%v ms", paper), Came: fmt.Sprintf("%v ms", came),
		OK: apart(paper, came) <= share,
	}
	if share > expected.Tolerance {
		v.Expected += fmt.Sprintf(", within %g %%", 100*share)
	}
	return v
}

func claimsOfLatencies(rows []Row) []expected.Verdict {
	const farthest = "leader in Southeast Asia"
	changes := medians(rows, "CASPaxos")
	led := medians(rows, ledIn(broadcastName(variants()[0]), Regions-1))
	return []expected.Verdict{
		within("a loop of CASPaxos takes two round trips to the nearest process",
			medians(paperEstimates(), "without a leader"), changes, expected.Tolerance),
		within("with a leader in Southeast Asia, it takes two round trips to the leader and two from it",
			medians(paperEstimates(), farthest), led, expected.Tolerance),
		within("CASPaxos takes as long as measured in the paper",
			medians(paperLatencies(), "Gryadka 1.61.8 (CASPaxos)"), changes, 0.1),
		within("a broadcast takes as long as etcd in the paper",
			medians(paperLatencies(), "etcd 3.2.13"), led, 0.01),
	}
}

func claimsOfIsolation(rows []Row) []expected.Verdict {
	changes := medians(rows, "CASPaxos")
	all := []expected.Verdict{{
		Claim:    "clients of CASPaxos do not notice an isolated process",
		Expected: "the longest wait is the same, whichever process is isolated",
		Came:     fmt.Sprintf("%v ms", changes),
		OK:       apart([]float64{changes[0], changes[0], changes[0]}, changes) <= expected.Tolerance,
	}}
	for _, l := range allLed() {
		waits := medians(rows, l.name)
		usual, longest := waits[0], waits[len(waits)-1]
		v := expected.Verdict{
			Claim:    l.name + ": clients wait for a new leader",
			Expected: "10 times as long as without an isolated process, or longer",
			Came:     fmt.Sprintf("%v ms", waits), OK: longest >= 10*usual,
		}
		if l.failsOver() {
			v.Expected = "longer than without an isolated process, and less than a fifth of the time-out"
			v.OK = usual < longest && longest < milliseconds(l.options.Omega.Timeout)/5
		}
		all = append(all, v)
	}
	return all
}
