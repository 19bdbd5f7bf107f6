package launch

import (
	"context"
	"errors"
	"time"
)

// StartTime is how long a process has until it answers.
const StartTime = 30 * time.Second

// ErrEnded says that a process has ended before it answered.
var ErrEnded = errors.New("the process has ended")

// Await calls ready until it returns true, for at most StartTime. The channel ended is closed when the
// process has ended. The error is ErrEnded, or that of a context.
func Await(ctx context.Context, ended <-chan struct{}, ready func(ctx context.Context) bool) error {
	const askAgain = 20 * time.Millisecond
	ctx, cancel := context.WithTimeout(ctx, StartTime)
	defer cancel()
	ticker := time.NewTicker(askAgain)
	defer ticker.Stop()
	for !ready(ctx) {
		select {
		case <-ended:
			return ErrEnded
		case <-ctx.Done():
			return ctx.Err()
		case <-ticker.C:
		}
	}
	return nil
}
