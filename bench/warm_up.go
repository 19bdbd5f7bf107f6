package bench

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/internal/wait"
)

const (
	mostExtension = 30 * time.Second      // How long Config.ExtendWarmUp waits at most,
	extensionStep = 50 * time.Millisecond // and how often it looks.
)

// warmed is how a warm-up has ended.
type warmed struct {
	extension time.Duration // Beyond Config.WarmUp.
	early     bool          // The leader was still in its first window.
}

// warmUp waits for the end of the warm-up. A variant with permission for fast writes has none for the first
// window of instances, so those cost more than all later ones.
func (c *cluster) warmUp(ctx context.Context, least time.Duration) (w warmed, err error) {
	if err := wait.For(ctx, least); err != nil {
		return w, err
	}
	if !c.run.variant(c.setting).Permission || c.setting.Mix.Reads == 100 {
		return w, nil
	}
	onTime := c.setting.At.moves() // Its stages count from the planned end of the warm-up.
	extends := c.run.ExtendWarmUp && !onTime && c.setting.fillsWindowWithin(least+mostExtension)
	for begun := time.Now(); ; w.extension = time.Since(begun) {
		w.early, err = c.inFirstWindow(ctx)
		if err != nil || !w.early || !extends || w.extension >= mostExtension {
			return w, err
		}
		if err := wait.For(ctx, extensionStep); err != nil {
			return w, err
		}
	}
}

// fillsWindowWithin reports whether the load may pass a window of instances in a time. An instance needs a
// write, so an open loop cannot pass it before so many are due.
func (s Setting) fillsWindowWithin(d time.Duration) bool {
	return s.Rate == 0 || s.Rate*(1-s.Mix.Reads/100)*d.Seconds() > float64(s.Window)
}

// inFirstWindow reports whether no member has applied an instance beyond the first window.
func (c *cluster) inFirstWindow(ctx context.Context) (bool, error) {
	replies, err := c.ask(ctx, "the warm-up", 0, request{Do: doLeader})
	beyond := func(r reply) bool { return r.Instance > c.setting.Window }
	return !slices.ContainsFunc(replies, beyond), err
}

// earlyWarmUps warns of each point that has measured a part of its first window.
func (r Report) earlyWarmUps() (all []string) {
	for _, p := range r.Points {
		if !slices.ContainsFunc(p.Repetitions, func(r Repetition) bool { return r.InFirstWindow }) {
			continue
		}
		name := fmt.Sprintf("the row %q", r.rowName(p.Setting))
		all = append(all, fmt.Sprintf("warning: the warm-up of %s ended within the first %d instances, "+
			"which need both phases: give a longer --warm-up", name, p.Window))
	}
	return all
}

// extendedWarmUps says by how much warm-ups were longer than the conditions tell, and nothing if none was.
func (r Report) extendedWarmUps() []string {
	longest := 0.
	for _, p := range r.Points {
		for _, repetition := range p.Repetitions {
			longest = max(longest, repetition.ExtraWarmUp)
		}
	}
	if longest == 0 {
		return nil
	}
	return []string{fmt.Sprintf("warm-ups went on for up to %v more, for the first window of instances",
		duration(longest).Round(time.Millisecond))}
}
