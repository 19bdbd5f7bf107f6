//go:build !linux

package links

import (
	"context"
	"time"

	"paxon/internal/wait"
)

// alarm waits.
type alarm struct{ ctx context.Context }

// newAlarm returns an alarm that no longer waits when ctx has ended.
func newAlarm(ctx context.Context) (*alarm, error) { return &alarm{ctx}, nil }

// wait waits for a time, and returns false if that is cut short.
func (a *alarm) wait(until time.Time) bool {
	d := time.Until(until)
	return d <= 0 || wait.For(a.ctx, d) == nil
}

func (*alarm) close() {}
