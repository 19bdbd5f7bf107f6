package server

import (
	"context"
	"time"

	"paxon/examples/etcd/store"
)

// sweep frees the memory of compacted revisions. Only Apply may change the store, so that takes commands.
// Each process sends its own, because one that has restored an image has less to free than the others.
func (s *Server) sweep(ctx context.Context) error {
	for {
		swept := true
		if s.replica.View(func(state *store.Store) { swept = state.Swept() }); swept {
			return nil
		}
		if _, err := s.replica.Do(ctx, store.Encode(store.Sweep{})); err != nil {
			return err
		}
	}
}

// every calls a chore at an interval, until ctx ends. A chore that fails finds its work again the next time.
func every(ctx context.Context, interval time.Duration, chore func(context.Context) error) {
	for ticks := time.Tick(interval); ; {
		select {
		case <-ticks:
			_ = chore(ctx)
		case <-ctx.Done():
			return
		}
	}
}
