package cluster

import (
	"context"
	"errors"
	"io"
	"slices"

	"paxon/internal/ids"
	"paxon/internal/wait"
	"paxon/process"
)

// next waits for some lines of the input.
func (r *run) next(ctx context.Context) ([]inputLine, error) {
	select {
	case b := <-r.input:
		return b.lines, b.err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

// feed gives all lines to the clients, and crashes processes when their crashes are due.
func (r *run) feed(ctx context.Context, lines []inputLine) error {
	for {
		if err := r.crash(ctx, r.read.Load()); err != nil {
			return err
		}
		count := len(lines)
		if i := slices.IndexFunc(lines, func(l inputLine) bool { return r.isDue(l.read) }); i >= 0 {
			count = i + 1
		}
		if err := r.deal(ctx, lines[:count]); err != nil {
			return err
		}
		if lines = lines[count:]; len(lines) > 0 {
			continue
		}
		var err error
		if lines, err = r.next(ctx); errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return err
		}
	}
	for _, s := range r.sessions {
		s.finish()
	}
	if err := r.crash(ctx, r.Input.Size()); err != nil {
		return err
	}
	r.complete.Store(true)
	return nil
}

// deal gives line k of the input to client k mod n.
func (r *run) deal(ctx context.Context, lines []inputLine) error {
	n, before := len(r.sessions), r.broadcast.Load()
	for first := range min(n, len(lines)) {
		r.share = r.share[:0]
		for i := first; i < len(lines); i += n {
			r.share = append(r.share, lines[i].payload)
		}
		s := r.sessions[(before+uint64(first))%uint64(n)]
		for rest := r.share; len(rest) > 0; {
			taken, err := s.push(ctx, rest)
			if err != nil {
				return err
			}
			r.broadcast.Add(uint64(taken))
			rest = rest[taken:]
		}
		clear(r.share)
	}
	r.read.Store(lines[len(lines)-1].read)
	return nil
}

// isDue reports whether the next crash is due after so many bytes.
func (r *run) isDue(bytes int64) bool {
	return len(r.due) > 0 && float64(bytes) >= r.due[0].Percent/100*float64(r.Input.Size())
}

// crash kills the processes whose crashes are due after so many bytes. It lets the lines leave first, or a
// short input would be dealt, and the process dead, before any stream has begun.
func (r *run) crash(ctx context.Context, bytes int64) error {
	if !r.isDue(bytes) {
		return nil
	}
	for _, s := range r.sessions {
		if err := s.awaitSent(ctx); err != nil {
			return err
		}
	}
	for r.isDue(bytes) {
		m := r.members[r.due[0].Process-1]
		r.due = r.due[1:]
		if _, err := m.up(ctx); err != nil { // It may still be down from the last time.
			return err
		}
		if r.crashed = ids.Union(r.crashed, []process.ID{m.id}); r.Survives != nil && !r.Survives(r.crashed) {
			r.awaitReady(ctx, r.RestartAfter+r.Stall)
			r.crashed = []process.ID{m.id}
		}
		m.kill(!r.Recovers)
		if r.Recovers {
			r.group.Go(func() error {
				if err := wait.For(ctx, r.RestartAfter); err != nil {
					return err
				}
				m.restarts++
				return m.run(ctx)
			})
		}
	}
	return nil
}
