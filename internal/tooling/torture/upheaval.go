package torture

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/client"
	"paxon/cmd/paxon/cluster"
	"paxon/process"
	"paxon/tob"
)

// shortestEra is the least time between two faults of the whole cluster. The other faults need time to
// overlap.
const shortestEra = 3 * time.Second

// era is a part of the phase with faults. A Move or a Restore ends each but the last.
type era struct {
	begins time.Duration
	faults []fault
	ends   fault // It has no kind in the last era.
}

// eras divides a schedule. It drops each Move and Restore that comes too soon, or is impossible.
func (r *round) eras(faults []fault) (all []era) {
	var e era
	for _, f := range faults {
		switch {
		case f.kind != Move && f.kind != Restore:
			e.faults = append(e.faults, f)
		case r.allows(f.kind) && (len(all) == 0 || f.at-e.begins >= shortestEra):
			e.ends = f
			all, e = append(all, e), era{begins: f.at}
		}
	}
	e.ends.at = r.Duration
	return append(all, e)
}

// allows reports whether the round can have a Move or a Restore.
func (r *round) allows(k Kind) bool {
	if k == Restore {
		_, plain := r.work.(*broadcasts)
		return r.Restore != nil && r.Variant.Recovers && plain
	}
	founders := idsOf(r.members[:r.Processes])
	return r.Move != nil && r.Variant.Recovers && cluster.Survives(r.Variant, r.Processes, founders)
}

// upheave causes the fault that ends an era. No call and no other fault is in flight.
func (r *round) upheave(ctx context.Context, f fault) (err error) {
	switch f.kind {
	case Move:
		err = r.move(ctx)
	case Restore:
		err = r.restore(ctx, rand.New(rand.NewPCG(f.random, 0)))
	default:
		return nil
	}
	r.count(f.kind)
	return err
}

func (r *round) move(ctx context.Context) error {
	for _, m := range r.members {
		m.kill(false)
	}
	if err := r.Move(&r.Config); err != nil {
		return err
	}
	return r.startAgain(ctx)
}

// startAgain starts all processes that serve, by the present Config.Start.
func (r *round) startAgain(ctx context.Context) error {
	group, started := errgroup.WithContext(ctx)
	for _, m := range r.members {
		m.run = r.Start
		group.Go(func() error { return m.start(started) })
	}
	return group.Wait()
}

// restore replaces the cluster by one that begins on a backup, and adds a member to that one.
func (r *round) restore(ctx context.Context, random *rand.Rand) error {
	var backup bytes.Buffer
	err := r.eventually(ctx, "a backup", func() (string, error) { return r.backUp(&backup, random), nil })
	if err != nil {
		return err
	}
	for _, m := range r.members {
		m.kill(true)
		if r.Files != nil {
			if err := os.RemoveAll(r.Files(m.id).Storage); err != nil {
				return err
			}
		}
	}
	if err := r.beginOn(ctx, &backup); err != nil {
		return err
	}
	return r.grow(ctx, random)
}

// beginOn starts a new cluster on a backup. All processes must be down.
func (r *round) beginOn(ctx context.Context, backup io.Reader) error {
	for i, m := range r.members {
		m.renew(i >= r.Processes)
	}
	r.crashed, r.operator.used = nil, 0
	if err := r.Restore(ctx, &r.Config, backup); err != nil {
		return err
	}
	if err := r.installAll(); err != nil {
		return err
	}
	return r.startAgain(ctx)
}

// learners returns the correct processes that belong to the cluster and deliver.
func (r *round) learners() []*member {
	unable := func(m *member) bool { return !m.alive() || !r.Variant.Roles.Learns(m.id) }
	return slices.DeleteFunc(r.correct(), unable)
}

// backUp asks a correct process for a backup. It returns what is amiss, or nothing.
func (r *round) backUp(to *bytes.Buffer, random *rand.Rand) (amiss string) {
	able := r.learners()
	var s *session
	if len(able) > 0 {
		s = able[random.IntN(len(able))].enter()
	}
	if s == nil {
		return "no process had taken a backup"
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(s.ctx, r.Settle)
	defer cancel()
	answer, err := s.client.Do(ctx, http.MethodGet, "/v1/backup", nil, nil)
	if err == nil {
		defer answer.Body.Close() //nolint:errcheck // It is only read.
		to.Reset()
		_, err = io.Copy(to, answer.Body)
	}
	if err != nil {
		return fmt.Sprintf("%v had given no backup: %v", s.process, err)
	}
	return ""
}

// grow adds the first spare, if the variant allows that without a removal.
func (r *round) grow(ctx context.Context, random *rand.Rand) error {
	if r.Address == nil || r.Spares == 0 || r.Variant.Roles.Assisted() {
		return nil
	}
	if fits := r.Variant.Fits(tob.Configuration{Members: idsOf(r.members[:r.Processes+1])}) == nil; !fits {
		return nil
	}
	m := r.members[r.Processes]
	if err := m.enlist(ctx); err != nil {
		return err
	}
	r.operator.used++
	over, end := context.WithCancel(ctx)
	end() // There are no faults, so the edit must succeed in time.
	e := client.Edit{Add: []process.ID{m.id}, Addresses: map[process.ID]string{m.id: r.Address(m.id)}}
	r.count(Members)
	return r.insist(ctx, over, e, random)
}

// renew makes a member that is down a founder or a spare of another cluster.
func (m *member) renew(spare bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.gone, m.leaves, m.inOrder = spare, false, 0
	m.scarred = false
}
