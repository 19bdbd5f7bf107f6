package walk

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing/synctest"
	"time"

	"paxon/caspaxos"
	"paxon/process"
	"paxon/tob"
)

// The kinds of steps that only Registers have. Some other kinds differ there: see Step.onRegisters.
const (
	Stall    = kinds + iota // The disk of P hangs until Mend.
	Distance                // P is in a far region, and all others are in near ones.
	Contend                 // P reads one key, and all others write it. Each client pauses for N ms.
	Purge                   // P sets and deletes N keys, and restarts. Q misses the deletions.
)

// The properties that only Registers have.
const (
	Fair     Property = "OW17 Fair"
	Guarded  Property = "OW18 Guarded"
	Collects Property = "OW23 Collects"
)

// onRegisters is String for Registers.
func (s Step) onRegisters() string {
	own := map[Kind]string{
		Stall:    fmt.Sprintf("the disk of %v hangs", s.P),
		Distance: fmt.Sprintf("%v is in a far region", s.P),
		Contend:  fmt.Sprintf("all write one key with pauses of %d ms", s.N),
		Purge:    fmt.Sprintf("set %d keys at %v, delete them while %v is down, and restart", s.N, s.P, s.Q),
		Pause:    fmt.Sprintf("pause %v", s.P),
		Mend:     "mend all links and disks, and end all pauses",
		Flood:    fmt.Sprintf("store values of %d KiB at %v, which fill a link for %v", s.N, s.P, hoardTime),
		Empty:    fmt.Sprintf("kill -9 %v, start it on an empty directory, and give it up", s.P),
	}[s.Do]
	if s.Do == Contend && s.P != 0 {
		own += fmt.Sprintf(", but %v reads it", s.P)
	}
	if s.Do == Empty && s.Q != 0 {
		own += fmt.Sprintf("; all restart, and it meets only %v", s.Q)
	}
	if own != "" {
		return own + Step{Do: kinds, Haste: s.Haste}.String()
	}
	return strings.NewReplacer("paxon members", "paxon kv members", "--learner", "--proposer").
		Replace(s.String())
}

// can lets the operator make one change at a time, and a quorum keep its disks.
func (o registerRules) can(s Step) bool {
	p := o.host(s.P)
	member, edits := slices.Contains(o.newest.Members(), s.P), o.steady() && o.driver(s) != nil
	switch s.Do {
	case Start, Kill, PowerCut, Throttle, Burst, Restore:
		return o.possible(s)
	case Stop, Pause, Stall, Partition:
		return p.able()
	case Cut:
		return p.runs() && o.host(s.Q).runs() && s.P != s.Q
	case Lose, Empty:
		if s.Q != 0 && (s.Q == s.P || o.host(s.Q).gone) {
			return false
		}
		return o.steady() && p.keeps() && quorate(o.newest, without(o.where((*host).keeps), s.P))
	case Add, Learn:
		return edits && s.P == o.fresh() && s.P <= lastID && len(o.newest.Members()) < 6
	case Replace:
		if s.SameMachine && !o.vacant(s.P) {
			return false
		}
		return edits && s.Q == o.fresh() && s.Q <= lastID && slices.Contains(o.goal, s.P)
	case Remove:
		return edits && member && len(without(o.goal, s.P)) > 0
	case Cancel:
		return o.served && o.driver(s) != nil && o.awaitsStart(o.newest)
	case Flood:
		return o.calm() && o.owes(p) && o.Thin > 0
	case Degrade:
		return o.canDegrade(s)
	case RollBack:
		// A removed process must not run on, since it hears no marks.
		return o.calm() && len(o.where((*host).runs)) == len(o.everybody()) && o.canRollBack(s)
	case Backup:
		return o.served && o.owes(p) && o.keepsQuorum(p)
	case Cycle, Distance:
		return o.calm() && member
	case Contend:
		return o.steady() && o.rivals()
	case Purge:
		return o.canPurge(s)
	default:
		return s.Do == Mend
	}
}

// canDegrade reports whether the cluster serves, also without Q, and nothing else delays a write.
func (o registerRules) canDegrade(s Step) bool {
	serving := o.serving()
	if s.Q != 0 && !slices.Contains(serving, s.Q) {
		return false
	}
	hindered := o.throttled || o.Thin > 0 || len(o.cuts) > 0
	return o.steady() && !hindered && quorate(o.newest, without(serving, s.Q))
}

// keepsQuorum reports whether a process also reaches a quorum of the members that an unfinished change leads
// to. Another process may take that change over at any time, but cannot go on before its newcomer starts.
func (o registerRules) keepsQuorum(p *host) bool {
	reached, c := o.around(p)
	return len(c.Target) == 0 || o.awaitsStart(c) || caspaxos.MajorityOf(c.Target).Enough(reached)
}

// awaitsStart reports whether a change waits for a newcomer that has never run.
func (o registerRules) awaitsStart(c caspaxos.Configuration) bool {
	return slices.ContainsFunc(c.Target, func(id process.ID) bool { return !o.host(id).started })
}

// rivals reports whether several processes serve, and all reach each other. Claims pass no cut link.
func (o registerRules) rivals() bool {
	for ends := range o.cuts {
		if o.owes(o.host(ends[0])) && o.owes(o.host(ends[1])) {
			return false
		}
	}
	return len(o.serving()) > 1
}

// repeat gives an unfinished command to another process if the disk of its driver hangs, as the manual says.
// Such a driver cannot greet a newcomer, and the others still hear that it drives.
func (o registerRules) repeat() {
	drives := func(p *host) bool {
		ctx, cancel := o.within(linkDelay)
		defer cancel()
		s, err := p.acceptor().Status(ctx)
		return err == nil && s.Phase != caspaxos.PhaseIdle
	}
	at := o.where(func(p *host) bool { return o.owes(p) && !slices.Contains(o.asked.Remove, p.id) })
	if len(at) > 0 && len(o.where(func(p *host) bool { return p.stalled && drives(p) })) > 0 {
		ctx, cancel := o.within(glance)
		defer cancel()
		_, _ = o.host(at[0]).acceptor().Edit(ctx, o.asked) // OW4 judges the effect.
	}
}

// driver returns the process that takes a command, or nil. It serves, and stays.
func (o registerRules) driver(s Step) *host {
	for _, p := range append([]*host{o.host(s.At)}, o.all()...) {
		if o.owes(p) && p.id != s.P {
			return p
		}
	}
	return nil
}

// take gives each process that serves a client during a step with Busy.
func (o registerRules) take(s Step) {
	o.awaitRest(s)
	busy := o.where(func(p *host) bool { return s.Busy > 0 && o.owes(p) })
	_ = o.beside(busy, linkDelay, o.append, func() { // The step may end any process.
		time.Sleep(s.Busy)
		o.do(s)
	})
	time.Sleep(s.Haste)
	o.served = false
	if s.Haste == 0 {
		o.judge(true)
	}
	o.look()
}

func (o registerRules) do(s Step) {
	switch p := o.host(s.P); s.Do {
	case Empty:
		o.empty(p, s.Q)
	case Pause:
		o.pause(p)
	case Stall:
		o.cluster.StallDisk(s.P)
		p.stalled = true
	case Cut:
		o.cutOff(s.P, s.Q)
	case Partition:
		o.cutOff(s.P, without(o.cluster.Processes(), s.P)...)
	case Mend:
		o.mend()
	case Distance:
		place(o.cluster, s.P)
	case Contend:
		o.contend(s.P, time.Duration(s.N)*time.Millisecond)
	case Purge:
		o.purge(s)
	case Cycle:
		o.cycle(s)
	case Flood:
		o.flood(p, s.N<<10)
	case Backup:
		o.unhindered(0, func() { o.backUp(p) })
	case Add, Learn, Replace, Remove, Cancel:
		o.unhindered(s.P, func() { o.edit(s) })
	default:
		o.operator.do(s, false)
	}
}

// pause holds up the event loop in the answer to a key that is too long, which needs no quorum.
func (o registerRules) pause(p *host) {
	over, key := make(chan struct{}), strings.Repeat("k", caspaxos.DefaultLimits().Key+1)
	p.paused, p.over = true, over
	err := p.acceptor().Submit(o.t.Context(), key, nil, func(caspaxos.Outcome) { <-over })
	demand(Runs, err, "%v has ended", p.id)
	synctest.Wait()
}

// resume ends the pause of a process of Registers, and the hang of its disk.
func (s *site) resume(p *host) {
	if p.over != nil {
		close(p.over)
		p.paused, p.over = false, nil
	}
	if p.stalled {
		s.cluster.ResumeDisk(p.id)
		p.stalled = false
	}
}

func (o registerRules) cutOff(p process.ID, others ...process.ID) {
	for _, q := range others {
		o.cluster.Cut(p, q)
		o.cluster.Cut(q, p)
		o.cuts[[2]process.ID{p, q}], o.cuts[[2]process.ID{q, p}] = true, true
	}
}

func (o registerRules) mend() {
	o.cluster.Heal()
	clear(o.cuts)
	o.throttled = false
	for _, id := range o.cluster.Processes() {
		o.cluster.LimitDisk(id, 0)
	}
	for _, p := range o.all() {
		o.resume(p)
	}
}

// cycle judges OW16. It restarts all members from one on, each as soon as the last one is ready.
func (o registerRules) cycle(s Step) {
	all := o.newest.Members()
	i := slices.Index(all, s.P)
	for _, id := range slices.Concat(all[i:], all[:i]) {
		o.suffer(Step{Do: Stop + Kind(s.N), P: id})
		time.Sleep(s.Away)
		for _, at := range o.serving() {
			demand(Paced, o.append(o.host(at)), "without %v, although all were ready", id)
		}
		o.cluster.Start(id)
		o.eventually(Paced, eagerness, func() error { return o.unready(o.host(id)) })
	}
}

// edit changes the members, and judges OW2, OW4 and OW11. Haste interrupts only the steps after the command.
func (o registerRules) edit(s Step) {
	calm, at := o.calm(), o.driver(s)
	reached, _ := o.around(at)
	if !calm {
		time.Sleep(2 * glance) // The process notices who hangs.
	}
	e, before, scan, begun := o.prepare(s), o.sentBytes(), o.scanBytes(), time.Now()
	e.Propose, e.Learn = e.Learn, nil
	goal := caspaxos.Edit{Add: e.Add, Remove: e.Remove, Cancel: e.Cancel}.Goal(o.newest)
	safe := caspaxos.MajorityOf(goal).Enough(slices.Concat(reached, e.Add))
	ctx, cancel := o.within(patience)
	defer cancel()
	_, err := at.acceptor().Edit(ctx, e)
	if _, refused := errors.AsType[*tob.EditError](err); refused && !safe {
		return
	}
	demand(Ends, err, "the command at %v", at.id)
	o.goal, o.asked = goal, e
	if !safe {
		fail(Serves, "%v reaches only %v of %v: expected a refusal", at.id, reached, goal)
	}
	if s.Haste > 0 {
		return
	}
	o.eventually(Ends, heartbeat, o.unfinished)
	talk := int(time.Since(begun).Seconds()+1) * chatter * len(o.hosts) * len(o.hosts)
	if sent, most := o.sentBytes()-before, scan+scan/5+4*talk; calm && s.Do == Remove && sent > most {
		fail(Once, "the removal has sent %d bytes: expected at most %d", sent, most)
	}
}
