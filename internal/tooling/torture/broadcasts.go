package torture

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"paxon/client"
	"paxon/history"
	"paxon/node/backup"
	"paxon/register"
	"paxon/tob"
)

// broadcasts is the workload of Round.
type broadcasts struct {
	*round
	callers []*caller
	readers []*reader
}

func (r *broadcasts) clients() (all []func(context.Context) error) {
	for i := range r.Clients {
		c := newCaller(r.round, i)
		r.callers, all = append(r.callers, c), append(all, c.run)
	}
	for _, m := range r.correct() {
		if r.Variant.Roles.Learns(m.id) {
			reader := newReader(r.round, m)
			r.readers, all = append(r.readers, reader), append(all, reader.run)
		}
	}
	return all
}

func (*broadcasts) room() uint64 { return mostRoom }

// spoil allows every fault, because a process with damaged storage loses nothing or refuses to start.
func (*broadcasts) spoil(_ *member, fault func() error) error { return fault() }

func (*broadcasts) copied(*member) bool { return true }

func (*broadcasts) write(ctx context.Context, s *session, value string) (tob.Position, error) {
	at, err := s.client.Broadcast(ctx, payloadOf(value))
	if err != nil {
		_, err = unknown(err)
		return tob.Position{}, err
	}
	return at, nil
}

// tail leaves out the messages of liars, as the history does.
func (r *broadcasts) tail(ctx context.Context, s *session, known []history.Entry) ([]history.Entry, error) {
	from := tob.Position{Instance: 1}
	if len(known) > 0 {
		from = known[len(known)-1].At
		from.Offset++
	}
	var entries []history.Entry
	for in := from.Instance; ; {
		h, batches, err := ownBatches(ctx, s, in)
		if client.Retryable(err) {
			return entries, nil
		}
		if err != nil || len(batches) == 0 {
			return entries, err
		}
		in = h.First
		for _, batch := range batches {
			at := tob.Position{Instance: h.Restores.Shown(in)}
			for messages := tob.Scan(batch); messages.Next(); at.Offset++ {
				m := messages.Message()
				if !at.Less(from) && !slices.Contains(r.Liars, m.Client.Process) {
					entries = append(entries, history.Entry{At: at, Value: valueOf(m.Payload)})
				}
			}
			in++
		}
	}
}

// ownBatches returns some batches that a process has delivered, from an instance on. It asks for a part of a
// stale backup, because a read of the deliveries would wait for a quorum.
func ownBatches(
	ctx context.Context, s *session, from register.Instance,
) (h backup.Header, batches []register.Value, err error) {
	path := fmt.Sprintf("/v1/backup?stale=true&from=%d", uint64(from))
	answer, err := s.client.Do(ctx, http.MethodGet, path, nil, nil)
	if err != nil {
		return h, nil, err
	}
	defer answer.Body.Close() //nolint:errcheck // It is only read.
	part, err := io.ReadAll(answer.Body)
	if err != nil {
		return h, nil, &client.UnreachableError{URL: s.client.BaseURL(), Err: err}
	}
	read, err := backup.Read(context.WithoutCancel(ctx), bytes.NewReader(part), func(r *backup.Reader) error {
		for batch, err := range r.Batches() {
			if err != nil {
				return err
			}
			batches = append(batches, slices.Clone(batch))
		}
		return nil
	})
	return read.Header, batches, err
}

// settle is the phase without faults (TT2, TT3).
func (r *broadcasts) settle(ctx context.Context) error {
	var group errgroup.Group
	for _, c := range r.callers {
		group.Go(func() error { return c.last(c.value()) })
	}
	if err := group.Wait(); err != nil {
		return err
	}
	return r.haul(ctx, func(size int) error {
		c := r.callers[0]
		c.sent++
		return c.last(newValue(c.number, c.sent, size))
	}, r.equal)
}

// equal waits until all processes have delivered the same.
func (r *broadcasts) equal(ctx context.Context) error {
	return r.eventually(ctx, "equal sequences", func() (string, error) {
		same, state, err := r.compare()
		if same {
			return "", nil
		}
		return "the processes had not delivered the same:\n  " + strings.Join(state, "\n  "), err
	})
}

// last broadcasts a message that must be answered.
func (c *caller) last(value string) error {
	s := c.session()
	if s == nil {
		return errNobody
	}
	defer s.leave()
	limit := c.round.settleTime()
	answered, err := c.try(s, 0, value, false, limit)
	if err == nil && !answered {
		err = &settleError{
			limit, fmt.Sprintf("%v had not answered the broadcast of %s", s.process, value), "an answer",
		}
	}
	return err
}

// compare reports whether all processes that are alive have delivered the same messages, and describes those.
func (r *broadcasts) compare() (same bool, state []string, err error) {
	sums := map[string]bool{}
	for _, reader := range r.readers {
		m := reader.member
		if !m.alive() {
			continue
		}
		s := m.enter()
		if s == nil {
			return false, nil, errNobody
		}
		sum, err := reader.whole(s, r.Settle)
		s.leave()
		if err != nil && !client.Retryable(err) {
			return false, nil, err
		}
		if err != nil {
			sum = fmt.Sprintf("%v: %v", m.id, err) // Different from all others.
			sums[""] = true
		}
		sums[sum] = true
		state = append(state, fmt.Sprintf("%v: %s", m.id, sum))
	}
	return len(sums) == 1, state, nil
}
