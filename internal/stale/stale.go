// Package stale has the mark by which a caller asks for the backup of a state machine without a quorum. The
// mark is in the context, because that passes through a program's own wrapper of Backup.
package stale

import "context"

type key struct{}

// Allow returns a context with the mark.
func Allow(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// Allowed reports whether a context has the mark.
func Allowed(ctx context.Context) bool { return ctx.Value(key{}) != nil }
