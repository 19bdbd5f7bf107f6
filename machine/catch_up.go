package machine

import "context"

// CatchUp waits until this replica has applied every command that was acknowledged before the call. A later
// View has their effects. Its cost and its errors are those of Read.
func (r *Replica[M]) CatchUp(ctx context.Context) error { return r.Read(ctx, func(M) {}) }
