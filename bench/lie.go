package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"paxon/internal/wait"
)

// Lie makes the leader of a Byzantine variant lie, from some time to the end of each measurement. The load
// must be at other processes. The liar's deliveries are not checked.
type Lie struct {
	Kind  LieKind
	After float64 // As a share of Duration, from 0 to 1.
}

// LieKind is a way to lie. The victim is the process before the liar, so it does not lead next.
type LieKind string

// The kinds of lie.
const (
	Equivocate LieKind = "equivocate" // The victim gets a signed no-op in place of each proposal.
	Silence    LieKind = "silence"    // The leader sends nothing, and keeps its connections.
	Censor     LieKind = "censor"     // The leader drops the victim's messages, and serves all others.
)

func (c Config) checkLie() error {
	switch {
	case c.Lie == nil:
		return nil
	case !slices.Contains([]LieKind{Equivocate, Silence, Censor}, c.Lie.Kind):
		return wrong("lie", c.Lie.Kind, "equivocate, silence or censor")
	case !(c.Lie.After >= 0 && c.Lie.After <= 1):
		return wrong("lie", fmt.Sprintf("at %g%%", 100*c.Lie.After), "0% to 100% of the duration")
	case c.Kill != nil || c.Messages > 0 || c.Client || !c.LoadFrom.isHere():
		return wrong("lie", c.Lie.Kind, "no process that is killed, no number of messages, and no client")
	}
	for _, s := range c.Settings {
		v, _ := c.Catalog.ByName(s.Variant) // Zero for another system.
		if v.Liars == nil || s.InProcess || s.At != AtOther && s.At != AtOthers {
			return wrong("lie", c.Lie.Kind,
				"a Byzantine variant, each process on its own, and the load at other or others")
		}
	}
	return nil
}

// passLying waits for the measured time, and makes the leader lie on the way.
func (c *cluster) passLying(ctx context.Context, duration time.Duration) error {
	begun, lie := time.Now(), c.run.Lie
	if err := wait.For(ctx, time.Duration(lie.After*float64(duration))); err != nil {
		return err
	}
	now, err := c.agreed(ctx)
	if err != nil {
		return err
	}
	if now != c.leads {
		return errors.New("the leader was replaced before it lied: expected a quieter machine")
	}
	leader := c.children[memberOf(c.leads)]
	if _, err := askOne(ctx, "a lie", leader, request{Do: doLie, Lie: lie.Kind}); err != nil {
		return err
	}
	leader.lies = true
	return wait.For(ctx, duration-time.Since(begun))
}
