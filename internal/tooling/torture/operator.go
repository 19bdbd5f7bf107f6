package torture

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"sync"

	"paxon/client"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// Editable reports whether the fault Members applies to a variant. Its members must be able to change, and
// to restart.
func Editable(v seasons.Variant) bool {
	return v.Fixed == "" && (v.Roles == nil || v.Roles.Assisted()) && v.Recovers
}

// operator makes the edits and the upgrades of a round, one at a time.
type operator struct {
	busy     sync.Mutex
	used     int    // So many spares were added.
	upgrades uint32 // So many are complete.
}

// serving are the processes that belong to the cluster now.
func (r *round) serving() []*member {
	return slices.DeleteFunc(slices.Clone(r.members), func(m *member) bool { return !m.alive() })
}

// reconfigure makes one edit, unless the last one is still in flight. The other faults go on meanwhile.
func (r *round) reconfigure(ctx, faulty context.Context, f fault) error {
	if r.Address == nil || !r.operator.busy.TryLock() {
		return nil
	}
	defer r.operator.busy.Unlock()
	random := rand.New(rand.NewPCG(f.random, 0))
	e, added, removed := r.drawEdit(random)
	for _, m := range added {
		if err := m.enlist(ctx); err != nil {
			return err
		}
	}
	for _, m := range removed {
		m.dismiss()
	}
	if len(removed) == 1 && len(r.serving()) > 3 && random.IntN(2) == 0 {
		over, err := r.loseMachine(removed[0])
		defer over()
		if err != nil {
			return err
		}
	}
	if err := r.insist(ctx, faulty, e, random); err != nil {
		return err
	}
	for _, m := range removed {
		m.kill(true) // The edit has said that no process needs it (TT7).
	}
	r.count(Members)
	return nil
}

// loseMachine kills a process for good and deletes its directory, if the variant can bear that. The process
// counts as crashed until over is called.
func (r *round) loseMachine(m *member) (over func(), err error) {
	// With auxiliaries, a main process may be the only member just now.
	tolerant := !r.Variant.Roles.Assisted() && (r.Variant.Faulty == nil || r.Variant.Faulty(r.Processes) > 0)
	if !tolerant || r.Files == nil {
		return func() {}, nil
	}
	over, allowed := r.risk(m)
	if !allowed || !m.kill(true) {
		return over, nil
	}
	return over, os.RemoveAll(r.Files(m.id).Storage)
}

// drawEdit draws an edit that the variant allows: it adds, removes or replaces processes, or changes only the
// leader and the window. The cluster never becomes smaller than it began.
func (r *round) drawEdit(random *rand.Rand) (e client.Edit, added, removed []*member) {
	now, spares := r.serving(), r.members[r.Processes+r.operator.used:]
	random.Shuffle(len(now), func(i, j int) { now[i], now[j] = now[j], now[i] })
	added = spares[:min(len(spares), []int{0, 1, 1, 1, 2, len(now)}[random.IntN(6)])]
	surplus := min(len(now), len(now)+len(added)-r.Processes)
	removed = now[:min(surplus, random.IntN(surplus+2))]
	if r.Variant.Roles.Assisted() {
		removed = r.alike(now, added)
		added = added[:len(removed)]
	}
	goal := slices.DeleteFunc(idsOf(slices.Concat(now, added)), func(p process.ID) bool {
		return slices.Contains(idsOf(removed), p) || r.Variant.Roles.Assists(p)
	})
	if r.Variant.Fits(tob.Configuration{Members: goal}) != nil {
		added, removed, goal = nil, nil, idsOf(now)
	}
	r.operator.used += len(added)
	e = client.Edit{Add: idsOf(added), Remove: idsOf(removed), Addresses: map[process.ID]string{}}
	for _, m := range added {
		e.Addresses[m.id] = r.Address(m.id)
	}
	if len(added)+len(removed) == 0 {
		e.Leader, e.Limits.Window = goal[random.IntN(len(goal))], 1+random.Uint64N(32)
	}
	return e, added, removed
}

// alike returns a process to be replaced by each added one, until no process with the same role is left.
// It also ends at an auxiliary that the cluster would refuse, because its auxiliaries are no minority.
func (r *round) alike(now, added []*member) (removed []*member) {
	assists := r.Variant.Roles.Assists
	mains := slices.DeleteFunc(idsOf(now), assists)
	takesAuxiliaries := len(mains) >= process.Majority(len(now))
	for _, m := range added {
		if assists(m.id) && !takesAuxiliaries {
			break
		}
		i := slices.IndexFunc(now, func(old *member) bool {
			return !slices.Contains(removed, old) && assists(old.id) == assists(m.id)
		})
		if i < 0 {
			break
		}
		removed = append(removed, now[i])
	}
	return removed
}

func idsOf(members []*member) (ids []process.ID) {
	for _, m := range members {
		ids = append(ids, m.id)
	}
	slices.Sort(ids)
	return ids
}

// insist repeats an edit at one process after the other. After the faults it must succeed in time (TT7).
func (r *round) insist(ctx, faulty context.Context, e client.Edit, random *rand.Rand) error {
	try := func() (amiss string, err error) {
		all := r.serving()
		s := all[random.IntN(len(all))].enter()
		if s == nil {
			return "no process had taken the membership change", nil
		}
		defer s.leave()
		waiting, cancel := context.WithTimeout(s.ctx, r.Patience)
		defer cancel()
		if now, _ := s.client.Members(waiting); now.Leader == 0 { // Also if it does not answer.
			return fmt.Sprintf("%v had no leader for the membership change", s.process), nil
		}
		_, err = s.client.Edit(waiting, e)
		refused, _ := errors.AsType[*client.RefusedError](err)
		switch {
		case err == nil:
			return "", nil
		case refused != nil && refused.Code == http.StatusBadRequest:
			return "", err
		}
		// A process that is behind may reject the edit, because it lacks the last one.
		return fmt.Sprintf("the membership change %+v was not in force: %v", e, err), nil
	}
	return r.persist(ctx, faulty, "that it is (TT7 Edited)", try)
}
