package bench

import (
	"cmp"
)

// Ratio compares a point with the same load on another system or variant. Each is the ratio of First's figure
// to Second's, from the repetitions of the same rounds. So changes of the machine from one round to the next
// do not count.
type Ratio struct {
	First     Setting  `json:"first"`
	Second    Setting  `json:"second"`
	PerSecond Interval `json:"messagesPerSecond"`
	P50       Interval `json:"latencyP50"`
	P99       Interval `json:"latencyP99"`
	CPU       Interval `json:"cpu"`
}

// Ratios compares the first system or variant of the report with each other one, at every load that both
// have.
func (r Report) Ratios() []Ratio {
	var all []Ratio
	if len(r.Points) == 0 {
		return nil
	}
	first := r.Points[0].who()
	for _, p := range r.Points {
		if p.who() == first {
			continue
		}
		for _, q := range r.Points {
			if q.who() == first && q.sameLoad(p.Setting) {
				all = append(all, ratioOf(q, p))
			}
		}
	}
	return all
}

// who is the system or variant of a setting.
func (s Setting) who() string { return cmp.Or(s.System, s.Variant) }

// sameLoad says whether two settings differ in nothing but the system or variant, and what only one of them
// has.
func (s Setting) sameLoad(t Setting) bool {
	t.System, t.Variant, t.Volatile, t.TLS = s.System, s.Variant, s.Volatile, s.TLS
	t.Window, t.Batch = cmp.Or(t.Window, s.Window), cmp.Or(t.Batch, s.Batch)
	s.Window, s.Batch = cmp.Or(s.Window, t.Window), cmp.Or(s.Batch, t.Batch)
	return s == t
}

func ratioOf(first, second Point) Ratio {
	of := func(figure func(Repetition) float64) Interval {
		var ratios []float64
		for i := range min(len(first.Repetitions), len(second.Repetitions)) {
			ratios = append(ratios, figure(first.Repetitions[i])/figure(second.Repetitions[i]))
		}
		return IntervalOf(ratios)
	}
	return Ratio{
		First: first.Setting, Second: second.Setting,
		PerSecond: of(func(r Repetition) float64 { return r.PerSecond }),
		P50:       of(func(r Repetition) float64 { return r.P50 }),
		P99:       of(func(r Repetition) float64 { return r.P99 }),
		CPU:       of(func(r Repetition) float64 { return r.CPU }),
	}
}

// ratiosTable shows them, and nothing if there is only one system or variant.
func (r Report) ratiosTable() string {
	all := r.Ratios()
	if len(all) == 0 {
		return ""
	}
	varying, _ := r.dimensions()
	t := newTable(len(varying), append(varying.names(), "messages/s", "p50", "p99", "CPU")...)
	for _, ratio := range all {
		t.Add(append(varying.row(ratio.Second), ratio.PerSecond, ratio.P50, ratio.P99, ratio.CPU)...)
	}
	how := "its interval at a confidence of at least 95 %"
	if all[0].PerSecond.Level == 0 {
		how = "the range, because an interval takes six repetitions"
	}
	return r.Points[0].who() + " over each other one: the ratio with " + how +
		"; * is no difference beyond chance\n" + t.String() + "\n"
}
