package tables

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// PlacesPeer is a Peer that can have any number of members.
type PlacesPeer interface {
	Peer
	// OpenPlaces opens a cluster that the first member leads.
	OpenPlaces(ctx context.Context, p Places, t Timing) (Group, error)
}

// between is the part of an order that has the round trips between all processes.
type between struct {
	RoundTrips [][]time.Duration `json:"roundTrips"`
}

func (b between) check() error {
	if len(b.RoundTrips) == 0 {
		return errors.New("no round trips: expected a row for each process")
	}
	for _, row := range b.RoundTrips {
		if len(row) != len(b.RoundTrips) {
			return fmt.Errorf("%d round trips in a row: expected %d", len(row), len(b.RoundTrips))
		}
	}
	return nil
}

// betweenAll returns the part for some places.
func betweenAll(p Places) *between {
	b := &between{}
	for _, from := range p.Region {
		var row []time.Duration
		for _, to := range p.Region {
			row = append(row, p.RoundTrip(from, to))
		}
		b.RoundTrips = append(b.RoundTrips, row)
	}
	return b
}

// between measures latencies between any number of members.
func (s *server) between(ctx context.Context, o order) (mean []time.Duration, err error) {
	if err := o.Between.check(); err != nil {
		return nil, err
	}
	peer, ok := s.peer.(PlacesPeer)
	if !ok {
		return nil, fmt.Errorf("the program runs %d members only: expected one that runs others", Regions)
	}
	p := Places{Dir: o.Dir, RoundTrip: func(a, b int) time.Duration { return o.Between.RoundTrips[a][b] }}
	for i := range o.Between.RoundTrips {
		p.Region = append(p.Region, i)
	}
	g, err := peer.OpenPlaces(ctx, p, *o.Timing)
	if err != nil {
		return nil, err
	}
	mean, err = g.latencies(ctx, *o.Times)
	return mean, errors.Join(err, g.Close())
}
