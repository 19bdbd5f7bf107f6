package regions

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"paxon/bench/rtt"
	"paxon/seasons"
	"paxon/seasons/catalog"
)

// Variants lists the default, and then the named variants that fit so many places. Without names these are
// all of a catalog, those of the Models, and one with separate clients. Left has a line for each reason why
// some do not fit.
func Variants(c *catalog.Catalog, places int, names ...string) (fitting []seasons.Variant, left []string) {
	if len(names) == 0 {
		names = allNames(c, places)
	}
	var reasons []string
	refused := map[string][]string{}
	for _, name := range slices.Concat([]string{catalog.Default}, names) {
		v, err := c.ByName(name)
		if slices.ContainsFunc(fitting, func(other seasons.Variant) bool { return other.Name == v.Name }) {
			continue
		}
		if err == nil {
			err = Fits(v, places)
		}
		if err == nil {
			fitting = append(fitting, v)
			continue
		}
		if refused[err.Error()] == nil {
			reasons = append(reasons, err.Error())
		}
		refused[err.Error()] = append(refused[err.Error()], name)
	}
	for _, reason := range reasons {
		left = append(left, strings.Join(refused[reason], ", ")+": "+reason)
	}
	return fitting, left
}

func allNames(c *catalog.Catalog, places int) (names []string) {
	for _, e := range c.All() {
		names = append(names, e.Name)
	}
	for _, m := range Models(places) {
		if m.Variant != "" && !slices.Contains(names, m.Variant) {
			names = append(names, m.Variant)
		}
	}
	return append(names, withClients(places))
}

// withClients is the variant with a server and a separate client in each place.
func withClients(places int) string {
	return "fall+roles=" + strings.Repeat("pal.", places) + strings.Repeat("c.", places-1) + "c"
}

// Result is a variant with its best leader.
type Result struct {
	Cluster      Cluster
	Alone, Under Timing // The latter is under the Usual load.
}

// Survey measures variants, each with its best leader. That leader has the least mean time until a broadcast
// alone is stable. Of several, it ends a collision soonest.
// Left has a line for each variant that never elects p1.
func Survey(
	ctx context.Context, m rtt.Matrix, variants []seasons.Variant,
) (results []Result, left []string, err error) {
	return surveyBelow(ctx, m, variants, math.Inf(1))
}

// surveyBelow is Survey, but drops the variants whose mean alone is not below some milliseconds.
func surveyBelow(
	ctx context.Context, m rtt.Matrix, variants []seasons.Variant, bound float64,
) (results []Result, left []string, err error) {
	all, errs := make([]Result, len(variants)), make([]error, len(variants))
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for i, v := range variants {
		group.Go(func() error {
			if ctx.Err() == nil {
				all[i], errs[i] = survey(m, v, bound)
			}
			return context.Cause(ctx)
		})
	}
	if err := group.Wait(); err != nil {
		return nil, nil, err
	}
	for i, err := range errs {
		switch {
		case err == nil:
			results = append(results, all[i])
		case errors.Is(err, errLeader):
			left = append(left, variants[i].Name+": "+err.Error())
		case !errors.Is(err, errSlow):
			return nil, nil, fmt.Errorf("%s: %w", variants[i].Name, err)
		}
	}
	return results, left, nil
}

// errSlow spares a variant the run under load.
var errSlow = errors.New("too slow alone")

func survey(m rtt.Matrix, v seasons.Variant, bound float64) (Result, error) {
	best, err := bestAlone(m, v)
	if err != nil {
		return Result{}, err
	}
	if best[0].Alone.Stable.Mean() >= bound {
		return Result{}, errSlow
	}
	if len(best) > 1 && best[0].Leaderless() {
		best = least(best, func(r Result) float64 {
			collided, failed := r.Cluster.Collided()
			err = cmp.Or(err, failed)
			return collided.Mean()
		})
	}
	if err == nil {
		best[0].Under, err = best[0].Cluster.Under(Usual())
	}
	return best[0], err
}

// bestAlone has the layouts with the least mean alone, of those in which the variant elects p1.
func bestAlone(m rtt.Matrix, v seasons.Variant) (all []Result, err error) {
	for _, l := range layouts(m) {
		r := Result{Cluster: Cluster{Variant: v, Layout: l}}
		if r.Alone, err = r.Cluster.Alone(); err == nil {
			all = append(all, r)
		} else if !errors.Is(err, errLeader) {
			return nil, err
		}
	}
	if all == nil {
		return nil, err
	}
	return least(all, func(r Result) float64 { return r.Alone.Stable.Mean() }), nil
}

// least returns the elements with the least cost, in their order.
func least[T any](all []T, cost func(T) float64) (best []T) {
	for _, e := range all {
		switch {
		case len(best) == 0 || cost(e) < cost(best[0]):
			best = []T{e}
		case cost(e) == cost(best[0]):
			best = append(best, e)
		}
	}
	return best
}

// Leaderless reports whether broadcasts go straight to the acceptors, where they can collide.
func (r Result) Leaderless() bool {
	return slices.ContainsFunc(strings.Split(r.Cluster.Variant.Name, "+"), func(season string) bool {
		name, _, _ := strings.Cut(season, "=")
		return name == "fast" || name == "generalized"
	})
}
