package torture

import (
	"context"
	"fmt"
	"slices"
	"time"

	"paxon/history/journals"
	"paxon/internal/journal"
	"paxon/seasons"
)

const (
	storageBytes = 6 << 20 // Room for some segments of the log and three images.
	entryBytes   = 100     // Room for one entry of the journal in those images.
)

// mostStored is the size to which the storage of a replica must shrink during a flood (SM5). A variant may
// keep Limits.Ahead batches below its checkpoint, for peers that lag. Each batch of a flood has one command.
func mostStored(entries int64) int64 {
	lagging := int64(seasons.DefaultOptions().Limits.Ahead) * largePayload
	return storageBytes + lagging + entryBytes*entries
}

// closer is the client of the phase without faults. All its calls must be answered.
type closer struct {
	*replicas
	lane, sent int
	last       journal.Reply
}

// settle checks that all replicas work, before and after the absence of one. It ends with the final journal.
func (r *replicas) settle(ctx context.Context) error {
	c := &closer{replicas: r, lane: r.recorder.lane()}
	alive := slices.DeleteFunc(slices.Clone(r.keepers), func(m *member) bool { return !m.alive() })
	if len(alive) == 0 {
		return errNobody
	}
	if err := c.demand(ctx, alive, 0, journals.Do, journals.View); err != nil {
		return err
	}
	r.drained = time.Time{} // All replicas have caught up.
	if err := c.demandAgreed(ctx, alive); err != nil {
		return err
	}
	if err := c.absence(ctx, alive); err != nil {
		return err
	}
	settled := func(ctx context.Context) error {
		return c.demand(ctx, alive, 0, journals.Do, journals.Read, journals.View)
	}
	long := func(size int) error { return c.demand(ctx, alive[:1], size, journals.Do) }
	if err := r.haul(ctx, long, settled); err != nil {
		return err
	}
	return c.demand(ctx, alive[:1], 0, journal.Whole)
}

// demand makes each kind of call at each process, until it is answered. A command has size bytes.
func (c *closer) demand(ctx context.Context, at []*member, size int, kinds ...journals.Kind) error {
	for _, kind := range kinds {
		for _, m := range at {
			err := c.eventually(ctx, "an answer", func() (string, error) { return c.try(m, kind, size) })
			if err != nil {
				return err
			}
		}
	}
	return nil
}

func (c *closer) try(m *member, kind journals.Kind, size int) (amiss string, err error) {
	s := m.enter()
	if s == nil {
		return "", errNobody
	}
	defer s.leave()
	q := request{kind: kind}
	if kind == journals.Do || kind == journal.InTerm {
		c.sent++
		q.value = newValue(c.Clients, c.sent, size)
	}
	c.last, err = c.call(s, &c.lane, q, max(c.settleTime(), c.Patience))
	if err != nil || c.last.Outcome == journals.Done {
		return "", err
	}
	return fmt.Sprintf("%v had not answered a call of %s (%s)%s", m.id, kind, c.last.Error, c.describe()), nil
}

// describe has a line with the status of each replica that runs.
func (c *closer) describe() (lines string) {
	for _, m := range c.keepers {
		if s := m.enter(); s != nil {
			reply, _ := c.call(s, &c.lane, request{kind: journals.View}, longestRead) // Reply has the error.
			s.leave()
			lines += fmt.Sprintf("\n  %v: %+v %s", m.id, reply.Status, reply.Error)
		}
	}
	return lines
}

// absence checks SM5, if a replica is gone for good or the variant can do without one.
func (c *closer) absence(ctx context.Context, alive []*member) error {
	if len(alive) < len(c.keepers) && c.Spares == 0 {
		return c.flood(ctx, alive)
	}
	for i := range alive {
		at := (int(c.Seed%uint64(len(alive))) + i) % len(alive)
		m, others := alive[at], slices.Concat(alive[:at], alive[at+1:])
		if len(others) == 0 || !c.dispensable(m) {
			continue
		}
		back := func() error { return m.start(ctx) }
		if c.Variant.Recovers {
			m.kill(false)
		} else if resume, paused := m.pause(); paused {
			back = func() error { resume(); return nil }
		}
		if err := c.flood(ctx, others); err != nil {
			return err
		}
		return back()
	}
	return nil
}

// flood sends more bytes than a storage may keep. Then each replica must shrink, while commands go on.
func (c *closer) flood(ctx context.Context, at []*member) error {
	most := mostStored(int64(c.last.State.Length))
	for sent := int64(0); sent <= most; sent += largePayload * int64(len(at)) {
		if err := c.demand(ctx, at, largePayload, journals.Do, journals.View); err != nil {
			return err
		}
	}
	expected := fmt.Sprintf("at most %d (SM5 Alone)", most)
	for _, m := range at {
		err := c.eventually(ctx, expected, func() (string, error) {
			_, bytes, err := c.Files(m.id).list()
			if err != nil || bytes <= most {
				return "", err
			}
			return fmt.Sprintf("%v kept %d bytes while a process was down", m.id, bytes),
				c.demand(ctx, at, largePayload, journals.Do)
		})
		if err != nil {
			return err
		}
	}
	c.events.Absences++
	return nil
}
