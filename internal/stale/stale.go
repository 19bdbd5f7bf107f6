package stale

import "context"

type key struct{}

// Allow returns a context with the mark.
func Allow(ctx context.Context) context.Context { return context.WithValue(ctx, key{}, true) }

// Allowed reports whether a context has the mark.
func Allowed(ctx context.Context) bool { return ctx.Value(key{}) != nil }
