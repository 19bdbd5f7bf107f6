package stream

import (
	"context"
	"errors"
	"fmt"
	"time"

	"paxon/process"
	"paxon/seasons/table"
)

// NotLeaderError says that a process has rejected a broadcast, because it does not lead.
type NotLeaderError struct {
	Leader process.ID // 0 if the process knows none.
}

func (e *NotLeaderError) Error() string {
	if e.Leader == 0 {
		return "stream: there is no leader yet: retry after Config.LeaderChanged"
	}
	return fmt.Sprintf("stream: %v leads: broadcast there", e.Leader)
}

// ErrUnknown says that the leader was replaced during a broadcast. The next leader may deliver it or not.
var ErrUnknown = errors.New("stream: another process has taken over: the broadcast may still be delivered")

// heed is how often a caller that sleeps looks at its context.
const heed = 5 * time.Millisecond

// Broadcast appends a payload, and returns its position once it is delivered here. Without a majority it
// waits until ctx ends.
//
// After a *NotLeaderError, or the error for a payload that is too long, it is never delivered. After
// ErrUnknown, the error of ctx or that of Err, it may be.
func (s *Stream) Broadcast(ctx context.Context, payload []byte) (table.Position, error) {
	at, _, err := s.broadcast(ctx, [][]byte{payload})
	return at, err
}

// BroadcastAll is Broadcast for several payloads, which get consecutive positions. They share the stores of
// counters, so each costs far less. It returns how many are delivered here: all, unless there is an error.
func (s *Stream) BroadcastAll(ctx context.Context, payloads [][]byte) (delivered int, err error) {
	_, delivered, err = s.broadcast(ctx, payloads)
	return delivered, err
}

func (s *Stream) broadcast(
	ctx context.Context, payloads [][]byte,
) (first table.Position, delivered int, err error) {
	if err := s.takeTurn(ctx); err != nil {
		return 0, 0, err
	}
	defer func() { <-s.turn }()
	s.mu.Lock()
	defer s.mu.Unlock()
	if err := s.admit(ctx, payloads); err != nil {
		return 0, 0, err
	}
	first, term, left := s.log.Held(), s.log.Epoch(), payloads
	err = s.until(ctx, func() (bool, error) {
		if s.log.Epoch() != term {
			return false, ErrUnknown
		}
		left = left[s.log.Append(left...):]
		return len(left) == 0 && s.log.Cursor() == s.log.Held(), nil
	})
	if err == nil {
		return first, len(payloads), nil
	}
	for at := first; delivered < len(payloads); delivered++ {
		if at += table.Header + table.Position(len(payloads[delivered])); at > s.log.Cursor() {
			break
		}
	}
	return 0, delivered, err
}

// takeTurn waits for the calls before this one.
func (s *Stream) takeTurn(ctx context.Context) error {
	select {
	case s.turn <- struct{}{}: // The usual case costs less without the context.
		return nil
	default:
	}
	select {
	case s.turn <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// admit checks the payloads, and waits until this process has taken over.
func (s *Stream) admit(ctx context.Context, payloads [][]byte) error {
	if s.stopped.Err() != nil {
		return s.Err()
	}
	most := table.MaxPayload(s.rows.Size())
	for _, p := range payloads {
		if len(p) > most {
			return fmt.Errorf("stream: a payload of %d bytes: expected at most %d: format larger rings",
				len(p), most)
		}
	}
	// A replaced leader finds out before it appends, and a successor takes over now.
	if s.step(); s.log.Leader() == s.config.Process {
		s.calls.Add(1)
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return s.until(ctx, func() (bool, error) {
		if leader := s.log.Leader(); leader != s.config.Process {
			return false, &NotLeaderError{leader}
		}
		return s.log.Leads(), nil
	})
}

// until takes steps until a condition holds or fails. The caller holds mu.
func (s *Stream) until(ctx context.Context, condition func() (bool, error)) error {
	for idle := (idler{}); ; {
		if ok, err := condition(); ok || err != nil {
			return err
		}
		if s.stopped.Err() != nil {
			return s.Err()
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if idle.tired(s.step(), s.config.Spin) && s.drowse() {
			s.rows.Sleep(heed)
		}
	}
}
