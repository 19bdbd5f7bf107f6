package clientcmd

import (
	"context"
	"errors"
	"time"

	"paxon/internal/lookup"
	"paxon/tob"
)

// The cluster forgets a client that is quiet, and answers its next message with "expired". The sender then
// takes a new client, unless that could deliver a message twice.
//
// The answer alone does not rule that out, even for a first attempt. A proxy may have repeated the request.
// Or the process may have skipped to a snapshot whose instances have delivered the message, and forgotten
// its client. So the sender also looks for the message among the deliveries since it was sent.

const (
	// mostRenewals is how many new clients one message may get.
	mostRenewals = 10
	// quietTime is the time without an answer after which the sender asks how far the cluster is.
	quietTime = 250 * time.Millisecond
	// signedQuietTime is quietTime for a sender with a key. Its question waits a while for a silent process.
	signedQuietTime = 10 * time.Second
)

// wasQuiet reports whether the next message needs skipPause.
func (s *sender) wasQuiet() bool {
	longest := quietTime
	if s.sign != nil {
		longest = signedQuietTime
	}
	return !s.given && !s.doubt() && time.Since(s.answered) > longest
}

// skipPause moves earliest behind the instances of a pause, which may be many, or truncated. A new client
// tells the next instance of its process, and costs nothing until it sends.
func (s *sender) skipPause(ctx context.Context, g gateway) error {
	unused, err := g.NewClient(ctx)
	if err == nil {
		s.earliest = max(s.earliest, unused.Born)
	}
	return err
}

// dropExpired gives up a client that has expired, so that the next message gets a new one. It reports
// whether that was safe. The unanswered messages must have been sent only once.
func (s *sender) dropExpired(ctx context.Context) bool {
	if s.given || s.renewals == mostRenewals {
		return false
	}
	if err := s.checkUndelivered(ctx); err != nil {
		s.note("the client has expired, and a new one could deliver a line twice: %v", err)
		return false
	}
	s.renewals++
	s.named = false
	s.sequence = 1
	s.doubted = 0
	s.recalled = nil
	s.lostTo = 0
	return true
}

// checkUndelivered returns nil if no unanswered message is delivered. It asks the gateway that has answered
// "expired", because another one may be behind.
func (s *sender) checkUndelivered(ctx context.Context) error {
	ctx, cancel := lookup.WithTimeout(ctx, s.timeout)
	defer cancel()
	from := tob.Position{Instance: max(s.earliest, s.last.Instance, s.name.Born)}
	for d, err := range s.gateway().Deliveries(ctx, from, false) {
		if err != nil {
			return err
		}
		if d.Client == s.name && d.Sequence >= s.sequence {
			return errors.New("the next line is delivered at " + d.Position.String())
		}
	}
	return nil
}
