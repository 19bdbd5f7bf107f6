package regions

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/bench/rtt"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Advice says which variant to take in some places.
type Advice struct {
	Rate    float64 `json:"rate"` // Of the load: see Load.
	Keys    int     `json:"keys"`
	Default Option  `json:"default"`
	// Best has the least mean latency under the load, of the variants whose members can change and whose
	// broadcasts cannot collide. It is the default unless it gains more than 5 %.
	Best Option `json:"best"`
	// Tolerant is the best of those that tolerate as many failures as the default.
	Tolerant Option `json:"bestWithSameFailures"`
	// Fixed is the best of those whose members cannot change. It is nil unless it gains 5 % on Best.
	Fixed *Option `json:"bestWithFixedMembers,omitempty"`
	// Faster has all variants that gain more than 5 % for a broadcast alone, by their mean under the load.
	Faster []Option `json:"faster"`
	// Left says which variants were not measured, and why.
	Left []string `json:"leftOut"`
}

// Option is a variant with its best leader, its latencies in milliseconds, and its price.
type Option struct {
	Variant string   `json:"variant"`
	Places  []string `json:"places"` // Of p1, which leads, p2 and so on.
	// Unled means that the place of the leader does not matter: see Cluster.Led.
	Unled bool `json:"anyLeader,omitempty"`
	// Early means that the latencies end when a message is stable, which is before its delivery.
	Early    bool    `json:"untilStable"`
	Alone    float64 `json:"aloneMs"` // The mean in an idle cluster.
	Mean     float64 `json:"meanMs"`  // Under the load, as is P99.
	P99      float64 `json:"p99Ms"`
	Failures int     `json:"failuresTolerated"` // Whichever processes fail.
	Fsyncs   int     `json:"fsyncsOnPath"`      // One after the other, at the place that has most.
	// PaysUpTo is Result.PaysUpTo against the default. Only variants with the season fast have it.
	PaysUpTo *float64 `json:"paysUpToPerSecond,omitempty"`
	// Editable means that the members can change, so that a lost machine can be replaced.
	Editable bool          `json:"membersCanChange"`
	Grade    catalog.Grade `json:"grade"`
}

// worthwhile is the share of the default's latency that another variant must stay below.
const worthwhile = 0.95

// Advise surveys those Variants of the names that have stable storage and one process in each place.
func Advise(ctx context.Context, c *catalog.Catalog, m rtt.Matrix, names ...string) (Advice, error) {
	if err := Check(m); err != nil {
		return Advice{}, err
	}
	variants, unfit := Variants(c, len(m.Names), names...)
	a := Advice{Rate: Usual().Rate, Keys: Usual().Keys}
	byDefault, err := survey(m, variants[0], math.Inf(1))
	if err == nil {
		a.Default, err = byDefault.option(ctx, c, 0)
	}
	if err != nil {
		return Advice{}, err
	}
	others := slices.DeleteFunc(variants[1:], func(v seasons.Variant) bool {
		return v.Storage != seasons.Stable || v.Roles != nil
	})
	faster, unled, err := surveyBelow(ctx, m, others, worthwhile*a.Default.Alone)
	if err != nil {
		return Advice{}, err
	}
	a.Left, a.Faster = slices.Concat(unfit, unled), make([]Option, len(faster))
	var group errgroup.Group
	for i, r := range faster {
		group.Go(func() (err error) {
			if a.Faster[i], err = r.option(ctx, c, a.Default.Alone); err != nil {
				return fmt.Errorf("%s: %w", r.Cluster.Variant.Name, err)
			}
			return nil
		})
	}
	if err := group.Wait(); err != nil {
		return Advice{}, err
	}
	slices.SortStableFunc(a.Faster, func(a, b Option) int {
		return cmp.Or(cmp.Compare(a.Mean, b.Mean), cmp.Compare(a.Fsyncs, b.Fsyncs))
	})
	a.Best = a.best(a.Default, func(o Option) bool { return o.Editable })
	a.Tolerant = a.best(a.Default, func(o Option) bool {
		return o.Editable && o.Failures >= a.Default.Failures
	})
	if fixed := a.best(a.Best, func(o Option) bool { return !o.Editable }); !fixed.Editable {
		a.Fixed = &fixed
	}
	return a, nil
}

// best is the best wanted option that gains more than 5 % on another one, or else that one.
func (a Advice) best(other Option, wanted func(Option) bool) Option {
	for _, o := range a.Faster {
		if o.PaysUpTo == nil && !o.Early && wanted(o) && o.Mean < worthwhile*other.Mean {
			return o
		}
	}
	return other
}

func (r Result) option(ctx context.Context, known *catalog.Catalog, toBeat float64) (Option, error) {
	c, n := r.Cluster, len(r.Cluster.Layout.Order)
	o := Option{
		Variant: c.Variant.Name, Unled: !c.Led(), Early: r.Alone.Early(), Failures: n - c.Variant.Correct(n),
		Editable: c.Variant.Fixed == "", Grade: known.Grade(c.Variant.Name).Grade,
		Alone: r.Alone.Stable.Mean(), Mean: r.Under.Stable.Mean(), P99: r.Under.Stable.P99(),
	}
	c.fsync = time.Nanosecond // A latency grows by as many nanoseconds as it has fsyncs.
	slower, err := c.Alone()
	if err != nil {
		return o, err
	}
	for _, place := range c.Layout.Order {
		o.Places = append(o.Places, c.Layout.Names[place])
		o.Fsyncs = max(o.Fsyncs, int(slower.Stable[place][0]-r.Alone.Stable[place][0]))
	}
	if r.Leaderless() && !o.Early {
		o.PaysUpTo = new(float64)
		*o.PaysUpTo, err = r.PaysUpTo(ctx, toBeat, Usual().Keys)
	}
	return o, err
}
