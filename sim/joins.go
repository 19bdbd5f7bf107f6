package sim

import (
	"fmt"
	"slices"
	"time"

	"paxon/internal/ids"
	"paxon/internal/report"
	"paxon/internal/steward"
	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// JoinsDuration is a Config.Duration that suits Config.Joins. It outlasts several replacements.
const JoinsDuration = 1200 * time.Millisecond

// joining is the part of a run with Config.Joins. Machines join under new and old names, and lose their
// disks. Pauses and cut links outlast the time after which a steward replaces a member.
type joining struct {
	*editing
	patience, replaceAfter time.Duration
	labelled               bool                          // The founders have names.
	stewards               map[process.ID]*steward.Part  // Those of the last incarnations.
	reports                map[process.ID]*report.Source // Likewise.
	wishes                 map[string]tob.Wish           // The role in the file of each machine.
	joinsJudge
}

func newJoining(e *editing) *joining {
	e.budget = min(e.budget, e.draws.IntN(3))
	return &joining{
		editing: e, patience: 64 * time.Millisecond, labelled: !e.oneIn(4),
		replaceAfter: time.Duration(100+e.draws.IntN(150)) * time.Millisecond,
		stewards:     map[process.ID]*steward.Part{}, wishes: map[string]tob.Wish{},
		reports: map[process.ID]*report.Source{},
	}
}

// equip adds the stewards to a variant.
func (j *joining) equip(v seasons.Variant) seasons.Variant {
	v = steward.With(v)
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		p, s := h.Net.Self(), steward.Of(h)
		parts.Editing.Directory = func(q process.ID) string {
			if q != p && (!h.Linked(q) || h.Heard(q) == 0) {
				return ""
			}
			return q.String()
		}
		c := steward.Config{
			Patience: j.patience, ReplaceAfter: j.replaceAfter,
			Ask:  func(e tob.Edit, ended func(error)) func() { return j.ask(p, e, ended) },
			Tell: func(what string, err error) { j.tell(p, what, err) },
		}
		if j.labelled && slices.Contains(j.founders(), p) {
			c.Name = machineName(p)
		}
		j.stewards[p], j.reports[p] = s, report.Of(h)
		s.Start(c)
		return broadcast(h, parts)
	}
	return v
}

// machineName is the name of the machine whose first process has a number.
func machineName(p process.ID) string { return fmt.Sprint("m", uint(p)) }

// stewardSaid is a step of a steward, for traces.
type stewardSaid string

func (stewardSaid) Judge() process.Judge { return nil }
func (s stewardSaid) String() string     { return "steward: " + string(s) }

func (j *joining) tell(p process.ID, what string, err error) {
	if err != nil {
		what = fmt.Sprintf("cannot %s: %v", what, err)
	}
	j.monitor.WatchFacts(p).Note(stewardSaid(what))
}

// ask judges an automatic edit. It makes the edit if the faults so far allow the configurations that may come
// of it.
func (j *joining) ask(p process.ID, e tob.Edit, ended func(error)) (cancel func()) {
	if e.Epoch > j.chain.latest().Epoch { // An earlier one is never decided.
		j.judge(p, e)
		if !j.follow(p, e) {
			j.barred = e.Epoch
			return func() {}
		}
	}
	return broadcastOf(j.world.Host(p)).Edit(e, func(_ tob.Configuration, err error) { ended(err) })
}

// follow notes an automatic edit as a rival of the operator's. It reports whether the edit may be made.
func (j *joining) follow(p process.ID, e tob.Edit) bool {
	text := editText(e)
	same := func(o *editCall) bool { return o.Epoch == e.Epoch && editText(o.Edit) == text }
	if slices.ContainsFunc(j.open(), same) {
		return true
	}
	call := &editCall{Edit: e, by: waiter{process: p}, ended: true}
	next, err := e.Apply(j.chain.latest())
	if err == nil && j.plan.fits(next) != nil || !j.permitted(call) {
		return false
	}
	j.enter(call)
	return true
}

// schedule puts joins and their faults on the calendar.
func (j *joining) schedule() {
	d, faults := j.config.Duration, j.config.Faults
	for range 1 + j.draws.IntN(2) {
		j.after(d/3, func() { j.apply("") })
	}
	sometimes := func(allowed bool, most int, do func()) {
		for n := j.draws.IntN(most + 1); allowed && n > 0; n-- {
			j.after(d, do)
		}
	}
	sometimes(true, 1, func() { j.apply(j.chain.latest().Home(j.anyone()).Label.Name) }) // By mistake.
	sometimes(true, 2, j.replaceByLearner)
	sometimes(faults.Crashes, 2, j.loseDisk)
	sometimes(faults.Partitions, 1, j.cutFromLeader)
	sometimes(j.config.upsets().Pauses, 1, j.pauseLeader)
	j.besideSpare()
	if faults.Crashes && j.oneIn(2) { // So early that a successor has time.
		j.after(d/3, j.loseDisk)
	}
	if j.oneIn(4) {
		j.after(d/2, j.moveLeader)
	}
	j.watch()
}

// besideSpare waits for a spare that is ready. It then makes faults that tempt the leader to use the spare.
func (j *joining) besideSpare() {
	c := j.chain.latest()
	leader := j.leader(c.Members)[0]
	waits := func(p process.ID) bool {
		return c.Waits(p, tob.WishSpare) && j.world.Host(leader).up && j.stewards[leader].Look(p).Ready
	}
	switch {
	case !slices.ContainsFunc(c.Learners, waits):
		j.after(60*time.Millisecond, j.besideSpare)
		return
	case j.config.Faults.Partitions && j.oneIn(2):
		j.cutFromLeader()
	default:
		j.pauseLeader()
	}
	j.world.At(2*j.replaceAfter, func() { j.after(j.replaceAfter, j.besideSpare) })
}

// apply makes a machine with an empty disk ask for a number. Without a name it is a new one.
func (j *joining) apply(name string) {
	free := ids.Those(j.fresh(len(j.world.all)), j.plan.roles.Keeps)
	if free == nil {
		return
	}
	p := free[0]
	if j.named[p] = true; name == "" {
		name = machineName(p)
	}
	wish, joined := j.wishes[name]
	if !joined {
		wishes := []tob.Wish{tob.WishSpare, tob.WishSpare, tob.WishMember, tob.WishMember, tob.NoWish}
		wish = wishes[j.draws.IntN(len(wishes))]
		j.wishes[name] = wish
	}
	label := tob.Label{Name: name, Claim: p.String(), Wish: wish}
	j.insist(steward.Applicant{Label: label, Numbers: []process.ID{p}})
}

// insist repeats a request at any process, until the applicant has its number. Its process then starts.
func (j *joining) insist(a steward.Applicant) {
	p, via := a.Numbers[0], j.anyone()
	if slices.Contains(j.chain.latest().Processes(), p) {
		if !j.oneIn(8) || !j.config.Faults.Crashes || !j.kill(p) {
			j.after(40*time.Millisecond, func() { j.join(p) })
		}
		return
	}
	j.world.Call(via, func() {
		e, err := j.stewards[via].Admission(a, func(process.ID) bool { return false })
		if err == nil {
			j.tell(via, fmt.Sprintf("admit %v as %s", p, a.Label.Name), nil)
			j.world.Host(via).Clock().After(j.patience, j.ask(via, e, func(error) {}))
		}
	})
	j.after(60*time.Millisecond, func() { j.insist(a) })
}

// loseDisk takes a process down for good. Its machine may come back with an empty disk.
func (j *joining) loseDisk() {
	c := j.chain.latest()
	p := j.some(slices.Concat(c.Members, c.Learners), 1)[0]
	if name := c.Home(p).Label.Name; j.kill(p) && name != "" && !j.oneIn(3) {
		j.after(j.replaceAfter, func() { j.apply(name) })
	}
}

// replaceByLearner is an operator who replaces a member by a process that has joined, and that may be down.
func (j *joining) replaceByLearner() {
	c := j.chain.latest()
	fresh := j.some(ids.Without(c.Learners, c.Goal()), 1)
	if fresh == nil {
		return
	}
	if !j.oneIn(3) {
		j.pause(fresh)
	}
	j.edit(j.some(c.Members, 1)[0], tob.Edit{Add: fresh, Remove: j.some(c.Goal(), 1)})
}

// long draws the length of a fault. It is often above replaceAfter, and ends before the faults heal.
func (j *joining) long() time.Duration {
	length := j.replaceAfter/2 + time.Duration(j.draws.Int64N(int64(2*j.replaceAfter)))
	return min(length, j.config.Duration-j.world.now)
}

func (j *joining) pause(some []process.ID) {
	if j.config.upsets().Pauses {
		length, timersFirst := j.long(), j.oneIn(2)
		for _, p := range some {
			j.world.Pause(p, length, timersFirst)
		}
	}
}

// pauseLeader pauses the leader, often together with the learners.
func (j *joining) pauseLeader() {
	c := j.chain.latest()
	j.pause(ids.Union(j.leader(c.Members), j.some(c.Learners, j.draws.IntN(3))))
}

// cutFromLeader cuts the link between the leader and one other process.
func (j *joining) cutFromLeader() {
	c := j.chain.latest()
	leader := j.leader(c.Members)
	others := ids.Union(c.Acceptors(), j.some(c.Learners, j.draws.IntN(2)))
	for _, p := range j.some(ids.Without(others, leader), 1) {
		j.cut([]Link{{leader[0], p}, {p, leader[0]}}, j.long())
	}
}

// moveLeader is an operator who moves the leadership more often than replaceAfter, until the faults heal.
func (j *joining) moveLeader() {
	up := ids.Those(j.chain.latest().Goal(), func(p process.ID) bool { return j.world.Host(p).up })
	if to := j.some(up, 1); to != nil {
		j.edit(to[0], tob.Edit{Leader: to[0]})
	}
	j.after(j.replaceAfter, j.moveLeader)
}
