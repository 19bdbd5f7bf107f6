package server

import (
	"context"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"paxon/examples/etcd/store"
	"paxon/machine"
)

const (
	// leadInterval is how often the holder of the term looks for work. A lease outlasts its TTL by that much.
	leadInterval = 200 * time.Millisecond
	// graceTime is how long a new term expires no lease. After an outage, clients need it to renew theirs.
	graceTime = 2 * time.Second
	// skewTime is more than the agreed time may be ahead of a checked clock.
	skewTime = 3 * time.Second
	// expiries is the most leases that expire in one leadInterval.
	expiries = 1000
)

// lead is the job of one process at a time. It expires leases, and compacts by Config.KeepRevisions. If the
// process loses its term unawares, the replicas refuse its commands.
func (s *Server) lead(ctx context.Context, term *machine.Term) error {
	began := time.Now()
	var before machine.Status
	rewound := true // Leases may have deadlines from before a rewind of the agreed time.
	every(ctx, leadInterval, func(ctx context.Context) error {
		status, err := s.replica.Status(ctx) // Its clock is checked, unlike time.Now.
		if err != nil || status.Clock.IsZero() {
			return err
		}
		rewound, before = rewound || before.TimeAhead > 0 || status.Time.Before(before.Time), status
		var due []store.Request
		_, err = s.replica.View(func(state *store.Store) {
			if rewound {
				due = shorten(state, status.Clock.Add(status.TimeAhead))
				rewound = len(due) > 0
			}
			due = append(due, s.due(state, status.Clock, time.Since(began) >= graceTime)...)
		})
		last := len(due) - 1
		if last < 0 {
			return err
		}
		for _, request := range due[:last] {
			if err := term.Submit(ctx, store.Encode(request), nil); err != nil {
				return err
			}
		}
		_, err = term.Do(ctx, store.Encode(due[last])) // The next View sees the effects of all.
		return err
	})
	return context.Cause(ctx)
}

// shorten renews the leases that have more than their TTL left, as after a rewind of the agreed time.
func shorten(state *store.Store, now time.Time) (requests []store.Request) {
	for _, id := range state.Overlong(now.Add(skewTime), expiries) {
		requests = append(requests, &pb.LeaseKeepAliveRequest{ID: id})
	}
	return requests
}

func (s *Server) due(state *store.Store, now time.Time, mayExpire bool) (requests []store.Request) {
	// A compaction waits until a tenth more than the kept revisions has gathered.
	keep := s.config.KeepRevisions
	if oldest := state.Revision() - keep; keep > 0 && oldest-max(state.Compacted(), 0) > keep/10 {
		requests = append(requests, &pb.CompactionRequest{Revision: oldest})
	}
	if mayExpire {
		for _, id := range state.Overdue(now, expiries) {
			requests = append(requests, store.Expire{LeaseRevokeRequest: &pb.LeaseRevokeRequest{ID: id}})
		}
	}
	return requests
}

// sweep frees the memory of compacted revisions. Only Apply may change the store, so that takes commands.
// Each process sends its own, because one that has restored an image has less to free than the others.
func (s *Server) sweep(ctx context.Context) error {
	for {
		var swept bool
		if err := s.view(ctx, func(state *store.Store) { swept = state.Swept() }); err != nil || swept {
			return err
		}
		if _, err := s.replica.Do(ctx, store.Encode(store.Sweep{})); err != nil {
			return err
		}
	}
}

// noteVersion notices that the replicas check the limits of commands.
func (s *Server) noteVersion(ctx context.Context) error {
	status, err := s.replica.Status(ctx)
	s.limited.Store(status.Version >= store.Version)
	return err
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
