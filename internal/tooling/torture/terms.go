package torture

// This file has the clients, the faults and the last checks for terms, versions and the agreed time.

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/history/journals"
	"paxon/internal/journal"
)

// nearBy is how far the agreed time may be from the true one.
const nearBy = 2 * time.Second

// employer returns a client that sends commands in the terms of one replica. By the seed, it uses the job of
// Lead, AsLeader, or both in turn. A replica calls Lead only once its job is asked for.
func (r *replicas) employer(m *member) func(context.Context) error {
	const others = 2 // The closer and the two witnesses have the numbers from Clients on.
	c := &commander{chooser: newChooser(r.round, r.Clients+others+int(m.id), []*member{m}), replicas: r}
	kinds := [][]journals.Kind{
		{journal.InTerm}, {journal.InTerm, journal.AsLeader}, {journal.InTerm}, {journal.AsLeader},
	}[r.Seed/2%4]
	return func(ctx context.Context) (err error) {
		for err == nil && wait(ctx, longestThink) {
			c.sent++
			_, err = c.once(request{kind: kinds[c.sent%len(kinds)], value: newValue(c.number, c.sent, 0)})
		}
		return err
	}
}

func countTerms(entries []journals.Entry) int {
	terms := map[uint64]bool{}
	for _, e := range entries {
		terms[e.Term] = true
	}
	delete(terms, 0)
	return len(terms)
}

// unsettle causes the fault Upgrade or Clock.
func (r *replicas) unsettle(ctx, faulty context.Context, m *member, f fault) error {
	random := rand.New(rand.NewPCG(f.random, 0))
	if f.kind == Clock {
		// A replica overrules the first two errors, and stamps with the others.
		errs := []time.Duration{time.Hour, -time.Hour, 700 * time.Millisecond, -700 * time.Millisecond}
		return r.stepClock(faulty, m, errs[random.IntN(len(errs))], f.lasts)
	}
	if !r.operator.busy.TryLock() {
		return nil
	}
	defer r.operator.busy.Unlock()
	return r.upgrade(ctx, faulty, random)
}

// stepClock always takes the replica of its first call. A replica remembers the clock of a peer that it does
// not hear, so two clocks that are wrong in turn could outvote a third.
func (r *replicas) stepClock(faulty context.Context, m *member, by, lasts time.Duration) error {
	r.known.Lock()
	if r.wrong == nil && slices.Contains(r.keepers, m) {
		r.wrong = m
	}
	m = cmp.Or(r.wrong, m)
	r.known.Unlock()
	s := m.enter()
	if s == nil {
		return nil
	}
	defer s.leave()
	ctx, cancel := context.WithTimeout(faulty, longestRead)
	defer cancel()
	q := journal.Request{Kind: journal.Step, Command: fmt.Appendf(nil, "%d %d", by, lasts)}
	reply, err := journal.Call(ctx, r.http, s.machine.URL(), q)
	if reply.Outcome == journals.Done {
		r.count(Clock)
	}
	return err
}

// version is the one that all processes have between two upgrades.
func (r *round) version() uint32 { return journal.OldestVersion + r.operator.upgrades }

// upgrade is one rolling upgrade. It goes on to its end, also after the end of the faults. A process goes
// back only while a correct replica has never had the new version, which therefore is not in force (SM7).
func (r *replicas) upgrade(ctx, faulty context.Context, random *rand.Rand) error {
	all, old := r.serving(), r.version()
	random.Shuffle(len(all), func(i, j int) { all[i], all[j] = all[j], all[i] })
	keeps := func(m *member) bool { return slices.Contains(r.keepers, m) }
	for i, m := range all {
		versions := []uint32{old + 1}
		if slices.ContainsFunc(all[i+1:], keeps) && random.IntN(4) == 0 {
			versions = append(versions, old, old+1)
		}
		for _, version := range versions {
			if err := r.reinstall(ctx, m, version, random); err != nil {
				return err
			}
			wait(faulty, within(random, 0, longestGap/2))
		}
	}
	r.operator.upgrades++
	r.count(Upgrade)
	return r.installAll()
}

// reinstall restarts a process with a version. It waits while another fault keeps the process down.
func (r *round) reinstall(ctx context.Context, m *member, version uint32, random *rand.Rand) (err error) {
	for stopped := false; !stopped; {
		if !wait(ctx, betweenLooks) {
			return context.Cause(ctx)
		}
		if random.IntN(2) == 0 {
			stopped = m.kill(false)
		} else if stopped, err = m.end(); err != nil {
			return err
		}
	}
	if err := journal.Install(r.Files(m.id).Storage, version); err != nil {
		return err
	}
	return m.start(ctx)
}

// installAll gives the present version to the spares, and to the processes of a restored cluster.
func (r *round) installAll() error {
	if r.operator.upgrades == 0 {
		return nil
	}
	for _, m := range r.members {
		if err := journal.Install(r.Files(m.id).Storage, r.version()); err != nil {
			return err
		}
	}
	return nil
}

// demandAgreed checks the term, the version and the time after the faults. A liar may hold back each.
func (c *closer) demandAgreed(ctx context.Context, alive []*member) error {
	if len(c.Liars) > 0 {
		return nil
	}
	err := c.eventually(ctx, "that one is (SM8 Working)", func() (string, error) {
		for _, m := range alive {
			if amiss, err := c.try(m, journal.InTerm, 0); amiss == "" {
				return "", err
			}
		}
		return "no command of a job was applied" + c.describe(), nil
	})
	if err != nil {
		return err
	}
	return c.eventually(ctx, "that the replicas catch up with it (SM7 Agreed)", func() (string, error) {
		return c.tryAgreed(ctx, alive[0])
	})
}

// tryAgreed compares the version and the time after a new command with the true ones. The agreed time never
// goes back, so it is still ahead if any wrong stamp has moved it.
func (c *closer) tryAgreed(ctx context.Context, m *member) (amiss string, err error) {
	sent := time.Now()
	if err := c.demand(ctx, []*member{m}, 0, journals.Do, journals.View); err != nil {
		return "", err
	}
	switch s := c.last.Status; {
	case c.operator.upgrades > 0 && s.Version != c.version():
		return fmt.Sprintf("version %d was in force, but all processes had %d", s.Version, c.version()), nil
	case time.Until(s.Time) > nearBy:
		return "", fmt.Errorf("violation of Near time: the agreed time is %v ahead: expected that one wrong "+
			"clock does not move it", time.Until(s.Time).Round(time.Second))
	case c.Variant.Liars == nil && sent.Sub(s.Time) > nearBy: // Among liars, the replicas have no clocks.
		return fmt.Sprintf("the agreed time was %v, but the true one %v", s.Time, sent.UTC()), nil
	}
	return "", nil
}
