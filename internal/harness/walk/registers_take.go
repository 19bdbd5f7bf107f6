package walk

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing/synctest"
	"time"

	"paxon/caspaxos"
	"paxon/node"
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

// The delays between the regions of the CASPaxos paper, one way.
const nearDelay, farDelay = 11 * time.Millisecond, 87 * time.Millisecond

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

// can reports whether a step is possible. The operator makes one change at a time, and a quorum keeps its
// disks.
func (k *keeper) can(s Step) bool {
	p := k.post(s.P)
	member, edits := slices.Contains(k.now.Members(), s.P), k.steady() && k.taker(s) != nil
	switch s.Do {
	case Start:
		return p.keeps() && !p.runs()
	case Kill, PowerCut:
		return p.runs() || s.P == 0
	case Stop, Pause, Stall, Partition:
		return p.able()
	case Cut:
		return p.runs() && k.post(s.Q).runs() && s.P != s.Q
	case Lose, Empty:
		if s.Q != 0 && (s.Q == s.P || k.post(s.Q).gone) {
			return false
		}
		return k.steady() && p.keeps() && quorate(k.now, without(k.those((*post).keeps), s.P))
	case Add, Learn:
		return edits && s.P == k.fresh() && s.P <= lastID && len(k.now.Members()) < 6
	case Replace:
		if s.SameMachine && !k.vacant(s.P) {
			return false
		}
		return edits && s.Q == k.fresh() && s.Q <= lastID && slices.Contains(k.goal, s.P)
	case Remove:
		return edits && member && len(without(k.goal, s.P)) > 0
	case Cancel:
		return k.settled && k.taker(s) != nil && slices.ContainsFunc(k.now.Target, func(id process.ID) bool {
			return !k.post(id).started
		})
	case Flood:
		return k.calm() && k.owes(p) && k.Thin > 0
	case Throttle:
		return k.Bursts
	case Burst:
		return k.canBurst(s)
	case Degrade:
		return k.canDegrade(s)
	case RollBack:
		return k.canRollBack(s)
	case Backup:
		return k.settled && k.owes(p) && k.keepsQuorum(p)
	case Restore:
		return k.saved != nil
	case Cycle, Distance:
		return k.calm() && member
	case Contend:
		return k.steady() && k.rivals()
	case Purge:
		return k.canPurge(s)
	default:
		return s.Do == Mend
	}
}

// keepsQuorum reports whether a process also reaches a quorum of the members that an unfinished change leads
// to. Another process may take that change over at any time, but cannot go on before its newcomer starts.
func (s *shop) keepsQuorum(p *post) bool {
	reached, c := s.around(p)
	waits := slices.ContainsFunc(c.Target, func(id process.ID) bool { return !s.post(id).started })
	return len(c.Target) == 0 || waits || caspaxos.MajorityOf(c.Target).Enough(reached)
}

// rivals reports whether several processes serve, and all reach each other. Claims pass no cut link.
func (s *shop) rivals() bool {
	for ends := range s.cuts {
		if s.owes(s.post(ends[0])) && s.owes(s.post(ends[1])) {
			return false
		}
	}
	return len(s.those(s.owes)) > 1
}

// repeat gives an unfinished command to another process if the disk of its driver hangs, as the manual says.
// Such a driver cannot greet a newcomer, and the others still hear that it drives.
func (k *keeper) repeat() {
	drives := func(p *post) bool {
		ctx, cancel := k.within(linkDelay)
		defer cancel()
		s, err := p.Status(ctx)
		return err == nil && s.Phase != caspaxos.PhaseIdle
	}
	at := k.those(func(p *post) bool { return k.owes(p) && !slices.Contains(k.asked.Remove, p.id) })
	if at != nil && k.those(func(p *post) bool { return p.stalled && drives(p) }) != nil {
		ctx, cancel := k.within(glance)
		defer cancel()
		_, _ = k.post(at[0]).Edit(ctx, k.asked) // OW4 judges the effect.
	}
}

// taker returns the process that takes a command, or nil. It serves, and stays.
func (k *keeper) taker(s Step) *post {
	for _, p := range append([]*post{k.post(s.At)}, k.posts...) {
		if k.owes(p) && p.id != s.P {
			return p
		}
	}
	return nil
}

// take carries out a step. With Busy, each process that serves has a client meanwhile.
func (k *keeper) take(s Step) {
	if k.throttled && s.is(Burst, Contend) {
		k.must(Drains, awaitRest(k.cluster, k.bursts, 0), "without a load")
	}
	busy := k.those(func(p *post) bool { return s.Busy > 0 && k.owes(p) })
	_ = k.beside(busy, linkDelay, k.append, func() { // The step may end any process.
		time.Sleep(s.Busy)
		k.do(s)
	})
	time.Sleep(s.Haste)
	if k.settled = false; s.Haste == 0 {
		k.judge()
	}
	k.look()
}

func (k *keeper) do(s Step) {
	switch p := k.post(s.P); s.Do {
	case Start:
		k.cluster.Start(s.P)
	case Stop, Kill, PowerCut:
		k.halt(s.Do, s.P)
	case Lose:
		k.halt(Kill, s.P)
		p.gone = true
	case Empty:
		k.empty(p, s.Q)
	case Pause:
		k.pause(p)
	case Stall:
		k.cluster.StallDisk(s.P)
		p.stalled = true
	case Cut:
		k.cut(s.P, s.Q)
	case Partition:
		k.cut(s.P, without(k.cluster.Processes(), s.P)...)
	case Mend:
		k.mend()
	case Distance:
		k.place(s.P)
	case Contend:
		k.contend(s.P, time.Duration(s.N)*time.Millisecond)
	case Purge:
		k.purge(s)
	case Cycle:
		k.cycle(s)
	case Flood:
		k.flood(p, s.N<<10)
	case Throttle:
		throttle(k.cluster, s.P)
		k.throttled = true
	case Burst:
		k.burden(s)
	case Degrade:
		k.degrade(s)
	case RollBack:
		k.rollBack(s)
	case Backup:
		k.unhindered(0, func() { k.backup(p) })
	case Restore:
		k.close()
		k.numbers.restored()
		k.found(s.N, k.saved)
	default:
		k.unhindered(s.P, func() { k.edit(s) })
	}
}

// halt ends a process, or all if that is 0.
func (s *shop) halt(how Kind, id process.ID) {
	ids := s.those(func(p *post) bool { return p.runs() && cmp.Or(id, p.id) == p.id })
	for _, id := range ids {
		p := s.post(id)
		p.stalled = false // What waits for the disk is never written.
		s.resume(p)
		p.Registers = nil
	}
	if c := s.cluster; len(ids) > 0 {
		map[Kind]func(...process.ID){Stop: c.Stop, Kill: c.Kill, PowerCut: c.PowerFailure}[how](ids...)
	}
}

// pause holds up the event loop in the answer to a key that is too long, which needs no quorum.
func (k *keeper) pause(p *post) {
	over, key := make(chan struct{}), strings.Repeat("k", caspaxos.DefaultLimits().Key+1)
	p.paused = over
	k.must(Runs, p.Submit(k.t.Context(), key, nil, func(caspaxos.Outcome) { <-over }), "%v has ended", p.id)
	synctest.Wait()
}

func (s *shop) resume(p *post) {
	if p.paused != nil {
		close(p.paused)
	}
	if p.stalled {
		s.cluster.ResumeDisk(p.id)
	}
	p.paused, p.stalled = nil, false
}

func (s *shop) cut(p process.ID, others ...process.ID) {
	for _, q := range others {
		s.cluster.Cut(p, q)
		s.cluster.Cut(q, p)
		s.cuts[[2]process.ID{p, q}], s.cuts[[2]process.ID{q, p}] = true, true
	}
}

func (s *shop) mend() {
	s.cluster.Heal()
	clear(s.cuts)
	unthrottle(s.cluster)
	s.throttled = false
	for _, p := range s.posts {
		s.resume(p)
	}
}

// place sets the delays. Without a far process, all are on one network.
func (s *shop) place(far process.ID) {
	for _, from := range s.cluster.Processes() {
		for _, to := range without(s.cluster.Processes(), from) {
			switch far {
			case 0:
				s.cluster.Delay(from, to, linkDelay)
			case from, to:
				s.cluster.Delay(from, to, farDelay)
			default:
				s.cluster.Delay(from, to, nearDelay)
			}
		}
	}
}

// cycle judges OW16. It restarts all members from one on, each as soon as the last one is ready.
func (k *keeper) cycle(s Step) {
	all := k.now.Members()
	i := slices.Index(all, s.P)
	for _, id := range slices.Concat(all[i:], all[:i]) {
		k.halt(Stop+Kind(s.N), id)
		time.Sleep(s.Away)
		for _, at := range k.those(k.owes) {
			k.must(Paced, k.append(k.post(at)), "without %v, although all were ready", id)
		}
		k.cluster.Start(id)
		k.eventually(Paced, eagerness, func() error { return k.unready(k.post(id)) })
	}
}

// command returns the edit of a step, and starts its newcomer.
func (k *keeper) command(s Step) (e node.Edit) {
	if e.Cancel = s.Do == Cancel; s.Do == Remove || s.Do == Replace {
		e.Remove = []process.ID{s.P}
	}
	if s.Do == Remove || s.Do == Cancel {
		return e
	}
	id := k.newPost().id
	if s.SameMachine {
		k.post(id).address = k.post(s.P).address
	}
	if s.N != Late {
		k.cluster.Start(id)
	}
	e.Addresses = map[process.ID]string{id: k.post(id).address}
	if s.Do == Learn {
		e.Propose = []process.ID{id}
	} else {
		e.Add = []process.ID{id}
	}
	return e
}

// edit changes the members, and judges OW2, OW4 and OW11. Haste interrupts only the steps after the command.
func (k *keeper) edit(s Step) {
	calm, at := k.calm(), k.taker(s)
	reached, _ := k.around(at)
	if !calm {
		time.Sleep(2 * glance) // The process notices who hangs.
	}
	e, before, scan, begun := k.command(s), k.sent(), k.scanBytes(), time.Now()
	goal := caspaxos.Edit{Add: e.Add, Remove: e.Remove, Cancel: e.Cancel}.Goal(k.now)
	safe := caspaxos.MajorityOf(goal).Enough(slices.Concat(reached, e.Add))
	ctx, cancel := k.within(patience)
	defer cancel()
	_, err := at.Edit(ctx, e)
	if _, refused := errors.AsType[*tob.EditError](err); refused && !safe {
		return
	}
	k.must(Ends, err, "the command at %v", at.id)
	if k.goal, k.asked = goal, e; !safe {
		k.must(Serves, errors.New("expected a refusal"), "%v reaches only %v of %v", at.id, reached, goal)
	}
	if s.Haste > 0 {
		return
	}
	k.eventually(Ends, heartbeat, k.unfinished)
	talk := int(time.Since(begun).Seconds()+1) * chatter * len(k.posts) * len(k.posts)
	if sent, most := k.sent()-before, scan+scan/5+4*talk; calm && s.Do == Remove && sent > most {
		k.must(Once, fmt.Errorf("expected at most %d", most), "the removal has sent %d bytes", sent)
	}
}
