package torture

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/client"
	"paxon/process"
)

// longestJoin is the latest time at which a newcomer is killed in its first start. Most have joined by then.
const longestJoin = 300 * time.Millisecond

// join replaces a member by a newcomer that asks for its number, unless an edit is in flight. If that member
// has a name and loses its machine, the newcomer takes the name, and no operator helps. Otherwise an edit
// removes the member once the newcomer votes. The other faults go on meanwhile.
func (r *round) join(ctx, faulty context.Context, f fault) error {
	if r.Join == nil || Join.Needs(r.Variant, r.Processes) != "" || !r.operator.busy.TryLock() {
		return nil
	}
	defer r.operator.busy.Unlock()
	now, spares := r.serving(), r.members[r.Processes+r.operator.used:]
	if len(spares) == 0 || r.Variant.Check(len(now)+1) != nil {
		return nil
	}
	r.operator.used++
	random := rand.New(rand.NewPCG(f.random, 0))
	m, old := spares[0], now[max(random.IntN(len(now)), random.IntN(len(now)))] // The later ones have names.
	m.name = fmt.Sprint("machine-of-", m.id)
	old.dismiss()
	if old.name != "" && len(now) >= 3 {
		over, err := r.loseMachine(old)
		defer over()
		if err != nil {
			return err
		}
		if !old.alive() {
			m.name = old.name
		}
	}
	if err := r.Join(m.id, m.name, r.Address(m.id), idsOf(r.serving())); err != nil {
		return err
	}
	if err := r.enrol(ctx, faulty, m, random); err != nil {
		return err
	}
	if err := r.awaitVote(ctx, faulty, m); err != nil {
		return err
	}
	if old.alive() {
		if err := r.insist(ctx, faulty, client.Edit{Remove: []process.ID{old.id}}, random); err != nil {
			return err
		}
		old.kill(true)
	}
	r.count(Join)
	return nil
}

// enrol starts a newcomer until it has its number. During the faults, it kills each start that takes long.
func (r *round) enrol(ctx, faulty context.Context, m *member, random *rand.Rand) error {
	for patience := within(random, 0, longestJoin); faulty.Err() == nil; patience += longest {
		asking, kill := context.WithTimeout(faulty, patience)
		err := m.enlist(asking)
		killed := asking.Err() != nil
		kill()
		if err == nil || !killed {
			return err
		}
	}
	return m.enlist(ctx)
}

// awaitVote waits until a newcomer sees that it votes, and that the processes which are gone have left.
func (r *round) awaitVote(ctx, faulty context.Context, m *member) error {
	return r.persist(ctx, faulty, "that it does, without an operator (TT15 Joined)", func() (string, error) {
		amiss := fmt.Sprintf("%v had not got its vote, or had not replaced its predecessor", m.id)
		s := m.enter()
		if s == nil {
			return amiss, nil
		}
		defer s.leave()
		waiting, cancel := context.WithTimeout(s.ctx, r.Patience)
		defer cancel()
		seen, _ := s.client.Members(waiting) // Without an answer there are none.
		votes := func(p client.Member) bool { return p.ID == m.id && p.Role == "member" }
		gone := func(p client.Member) bool { return !r.members[p.ID-1].alive() }
		if slices.ContainsFunc(seen.Processes, votes) && !slices.ContainsFunc(seen.Processes, gone) {
			return "", nil
		}
		return fmt.Sprintf("%s: %+v", amiss, seen.Processes), nil
	})
}
