package regions

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/grid"
)

// operating says how to follow the advice.
const operating = `The process with the fewest restarts leads, and of several the lowest.
So the lead moves on when p1 restarts. "paxon members lead 1" moves it back.
A variant with fixed members refuses that command: restart the others one at a
time there, until each has restarted as often.
examples/preferred replaces "the lowest" by a list of your own.
A directory belongs to one variant, so another variant needs a new cluster.`

// Text writes the advice for people.
func (a Advice) Text(w io.Writer) error {
	parts := []string{a.describe("Best", a.Best)}
	if a.Tolerant.Variant != a.Best.Variant {
		parts = append(parts, a.describe("Best that tolerates as many failures as the default", a.Tolerant))
	}
	if a.Fixed != nil {
		parts = append(parts, a.describe("Faster, but with fixed members", *a.Fixed))
	}
	parts = append(parts, operating, a.table().For(w), a.legend())
	_, err := fmt.Fprintln(w, strings.Join(parts, "\n\n"))
	return err
}

func (a Advice) describe(title string, o Option) string {
	d := a.Default
	lines := []string{fmt.Sprintf("%s: --variant %s, with the leader in %s", title, o.Variant, o.leader())}
	add := func(label, format string, args ...any) {
		lines = append(lines, fmt.Sprintf("  %-11s", label)+fmt.Sprintf(format, args...))
	}
	if o.Variant == d.Variant {
		add("latency", "%s ms in the mean; this is the default", digits(o.Mean, 3))
	} else {
		add("latency", "%s ms in the mean, %.2f of the default's %s ms", digits(o.Mean, 3), o.Mean/d.Mean,
			digits(d.Mean, 3))
		add("failures", "tolerates %d, the default %d", o.Failures, d.Failures)
		add("fsyncs", "%d on the path, the default %d", o.Fsyncs, d.Fsyncs)
	}
	if more := o.Fsyncs - d.Fsyncs; more > 0 {
		add("", "keep the default if an fsync takes more than about %s ms",
			digits((d.Mean-o.Mean)/float64(more), 2))
	}
	if o.Editable {
		add("members", "can change")
	} else {
		add("members", "cannot change: a lost machine means a new cluster from a backup")
	}
	add("grade", "%s (docs/grades.md)", o.Grade)
	var numbered []string
	for i, place := range o.Places {
		numbered = append(numbered, fmt.Sprintf("p%d in %s", i+1, place))
	}
	add("processes", "%s", strings.Join(numbered, ", "))
	return strings.Join(lines, "\n")
}

// leader is the place of the leader.
func (o Option) leader() string {
	if o.Unled {
		return "any place"
	}
	return o.Places[0]
}

func (a Advice) table() *grid.Table {
	t := grid.Verbatim(
		"variant", "leader", "alone\nms", "mean\nms", "p99\nms", "failures\ntolerated", "fsyncs\non path",
		"pays\nup to", "members\ncan change", "grade",
	)
	for i, o := range slices.Concat([]Option{a.Default}, a.Faster) {
		name, pays, editable := o.Variant, "", "no"
		if i == 0 {
			name += " (default)"
		}
		if o.Early {
			name += " (stable)"
		}
		if o.PaysUpTo != nil {
			pays = digits(*o.PaysUpTo, 2) + "/s"
		}
		if o.Editable {
			editable = "yes"
		}
		t.Add(
			name, o.leader(), digits(o.Alone, 3), digits(o.Mean, 3), digits(o.P99, 3),
			o.Failures, o.Fsyncs, pays, editable, o.Grade,
		)
	}
	return t
}

func (a Advice) legend() string {
	lines := []string{
		"Simulated, from a broadcast to its delivery at the same process. Fsyncs and computing take no time.",
		"The other listed variants with stable storage gain 5 % at most, or are left out: --json says why.",
		"  alone       the mean in an idle cluster",
		"  mean, p99   under " + Load{Rate: a.Rate, Keys: a.Keys}.String(),
		"  pays up to  broadcasts a second in all; above that, collisions make it slower than the default",
	}
	if slices.ContainsFunc(a.Faster, func(o Option) bool { return o.Early }) {
		lines = append(lines,
			"  (stable)    until Stable, for an application that declares conflicts; delivery is later")
	}
	if !slices.ContainsFunc(a.Faster, func(o Option) bool { return o.Variant == Fast }) {
		lines = append(lines, "With its usual quorums, fast is not worth it here, even without collisions.")
	}
	return strings.Join(lines, "\n")
}

// digits writes a number with so many significant digits, and without an exponent.
func digits(v float64, n int) string {
	rounded, _ := strconv.ParseFloat(strconv.FormatFloat(v, 'g', n, 64), 64) // It is a number.
	return strconv.FormatFloat(rounded, 'f', -1, 64)
}
