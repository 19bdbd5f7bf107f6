package torture

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/client"
	"paxon/history"
	"paxon/seasons"
	"paxon/tob"
)

// reader reads the messages that one process has delivered.
type reader struct {
	round  *round
	member *member
	lane   int
	random *rand.Rand
	start  int          // Of the session that next belongs to.
	next   tob.Position // Where to continue.
	least  tob.Position // The first read of a session must reach this position (TT5).
}

func newReader(r *round, m *member) *reader {
	return &reader{
		round: r, member: m, lane: r.recorder.lane(),
		random: rand.New(rand.NewPCG(r.Seed, 1<<32+uint64(m.id))),
	}
}

// run reads until ctx ends. It ignores reads that fail.
func (r *reader) run(ctx context.Context) error {
	for ctx.Err() == nil {
		if s := r.member.enter(); s != nil {
			_, err := r.read(s, longestRead)
			s.leave()
			if err != nil && !client.Retryable(err) {
				return err
			}
		}
		wait(ctx, within(r.random, 0, 2*longestThink))
	}
	return nil
}

// read reads the messages since the last read, or all of them in a new session, and records the read.
// The record lacks the messages of liars, which may broadcast as any client may. The result has them.
func (r *reader) read(s *session, timeout time.Duration) ([]history.Entry, error) {
	ctx, cancel := context.WithTimeout(s.ctx, timeout)
	defer cancel()
	if r.start != s.start {
		if r.round.Variant.Storage == seasons.Stable && r.member.endedInOrder(r.start) {
			r.least = r.next
		}
		r.start, r.next = s.start, tob.Position{Instance: 1}
	}
	if err := r.checkKept(ctx, s); err != nil {
		return nil, err
	}
	o := history.Operation{
		Kind: history.Read, Client: r.lane, Process: s.process, Start: s.start, From: r.next,
		Call: r.round.recorder.now(),
	}
	next := r.next
	var all []history.Entry
	for d, err := range s.client.Deliveries(ctx, r.next, false) {
		if err != nil {
			return nil, err
		}
		e := history.Entry{At: d.Position, Value: valueOf(d.Payload)}
		if all, next = append(all, e), d.Next(); !slices.Contains(r.round.Liars, d.Client.Process) {
			o.Entries = append(o.Entries, e)
		}
	}
	o.Return = r.round.recorder.now()
	r.round.recorder.add(o)
	r.next = next
	if next.Less(r.least) {
		return nil, &forgottenError{r.member.id, r.least, next}
	}
	r.least = tob.Position{}
	return all, nil
}

// checkKept judges TT5 by the status. A read would first catch up with the other processes.
func (r *reader) checkKept(ctx context.Context, s *session) error {
	if r.least.Offset == 0 { // No message was shown before the stop.
		return nil
	}
	status, err := s.client.Status(ctx)
	if err != nil {
		return err
	}
	if status.NextBatch <= r.least.Instance {
		return &forgottenError{r.member.id, r.least, tob.Position{Instance: status.NextBatch}}
	}
	return nil
}

// whole reads all messages again, and returns their number and hash.
func (r *reader) whole(s *session, timeout time.Duration) (string, error) {
	r.start = 0
	entries, err := r.read(s, timeout)
	hash := sha256.New()
	for _, e := range entries {
		_, _ = fmt.Fprintf(hash, "%v %q\n", e.At, e.Value) // A hash never fails.
	}
	return fmt.Sprintf("%d messages, SHA-256 %s", len(entries), hex.EncodeToString(hash.Sum(nil))), err
}
