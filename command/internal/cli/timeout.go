package cli

import (
	"context"
	"fmt"
	"time"
)

// WithTimeoutFlag applies a --timeout for which 0 is no limit. The error is a *UsageError.
func WithTimeoutFlag(ctx context.Context, timeout time.Duration) (context.Context, func(), error) {
	switch {
	case timeout < 0:
		return ctx, nil, Usagef("--timeout %v: expected a time to wait, or 0 for no limit", timeout)
	case timeout == 0:
		return ctx, func() {}, nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, timeout, fmt.Errorf("--timeout %v is over", timeout))
	return ctx, cancel, nil
}
