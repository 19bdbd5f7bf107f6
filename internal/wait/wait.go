package wait

import (
	"context"
	"time"
)

// For waits for a time, or until the context ends and gives its Cause.
func For(ctx context.Context, d time.Duration) error {
	timer := time.NewTimer(d)
	defer timer.Stop()
	select {
	case <-timer.C:
		return nil
	case <-ctx.Done():
		return Cause(ctx)
	}
}

// Wake puts a token into a channel that has room for one. A token that lies there already says the same.
func Wake(tokens chan<- struct{}) {
	select {
	case tokens <- struct{}{}:
	default:
	}
}
