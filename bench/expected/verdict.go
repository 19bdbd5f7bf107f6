package expected

import (
	"fmt"
	"io"
	"math"
	"strings"

	"paxon/internal/tooling/grid"
)

// Verdict says whether something came as expected.
type Verdict struct {
	Of              string // The chart or the table.
	Claim, Expected string
	Came            string
	OK              bool
	// Differs is why Paxon is known to differ from the claim. It is "" if the claim should hold.
	Differs string
}

// Failed reports whether the claim should hold, and does not.
func (v Verdict) Failed() bool { return !v.OK && v.Differs == "" }

// Tolerance is the greatest difference between equal values, as a share of them.
const Tolerance = 1e-9

// Compare compares points with those that a chart or a table should have. If the numbers of repetitions
// differ, it compares those that both have.
func Compare(of string, should, came []Point) Verdict {
	v := Verdict{
		Of: of, Claim: "simulated values do not change",
		Expected: fmt.Sprintf("%d points as recorded", len(should)),
	}
	at := map[[2]string][]float64{}
	for _, p := range came {
		at[[2]string{p.Line, p.At}] = p.Values
	}
	different, first := 0, ""
	for _, p := range should {
		values, found := at[[2]string{p.Line, p.At}]
		delete(at, [2]string{p.Line, p.At})
		if found && equal(p.Values, values) {
			continue
		}
		if different++; different == 1 {
			first = fmt.Sprintf("%s at %s: %v in place of %v", p.Line, p.At, values, p.Values)
		}
	}
	switch {
	case different > 0:
		v.Came = fmt.Sprintf("%d differ, such as %s", different, first)
	case len(at) > 0:
		v.Came = fmt.Sprintf("%d more points", len(at))
	default:
		v.Came, v.OK = "the same", true
	}
	return v
}

// equal compares the repetitions that both have.
func equal(a, b []float64) bool {
	for i := range min(len(a), len(b)) {
		if !(math.Abs(a[i]-b[i]) <= Tolerance*max(math.Abs(a[i]), math.Abs(b[i]))) {
			return false
		}
	}
	return len(a) > 0 && len(b) > 0
}

// Print writes verdicts as a table, and below it why Paxon differs from some claims.
func Print(w io.Writer, all []Verdict) error {
	const widest = 44
	t := grid.Verbatim("", "claim", "expected", "came", "ok")
	t.Keys(2)
	t.Wrap(widest, 1, 2, 3)
	var reasons strings.Builder
	for i, v := range all {
		if i > 0 && all[i-1].Of != v.Of {
			t.Rule()
		}
		ok := "yes"
		switch {
		case v.Failed():
			ok = "NO"
		case !v.OK:
			ok = "differs"
			fmt.Fprintf(&reasons, "%s differs in %q: %s\n", v.Of, v.Claim, v.Differs)
		}
		t.Add(v.Of, v.Claim, v.Expected, v.Came, ok)
	}
	_, err := fmt.Fprintf(w, "%s\n%s", t.For(w), reasons.String())
	return err
}
