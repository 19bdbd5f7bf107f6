package walk

import (
	"maps"
	"slices"
	"time"

	"paxon/process"
)

func (o logRules) can(s Step) bool { return o.possible(s) && o.leftOut(s) == "" }

// possible reports whether a step is possible now, and within the rules that the manual has for all variants.
func (o *operator) possible(s Step) bool {
	h := o.hosts[s.P]
	runs := h != nil && h.runs()
	switch s.Do {
	case Start:
		return h != nil && !h.runs() && !h.gone
	case Stop:
		return runs
	case Kill, PowerCut:
		return runs || s.P == 0
	case Lose:
		return h != nil && h.started && !h.gone && o.quiet() && o.spares(h)
	case Empty:
		return runs && o.Subject != Broadcast && o.otherHolds(h) && !o.troubled()
	case Flood:
		return o.served
	case Truncate:
		return o.served && o.Subject != Store
	case Fill:
		return o.allServe() && !o.Tended && o.Thin == 0
	case MoveAll:
		return true
	case Backup:
		return o.served && runs && h.proven && slices.Contains(o.staying(), s.P) && h.able()
	case Salvage:
		return o.canSalvage(s)
	case Restore:
		return o.backup != nil
	case Roll, Evict, Freeze, Leftover, Cycle, Overload:
		return o.canFollow(s)
	case Throttle:
		return o.Bursts
	case Burst:
		return o.canBurst(s)
	case Degrade:
		return o.canDegrade(s)
	case RollBack:
		return o.canRollBack(s)
	case RotHistory, RotSnapshot:
		return o.canRot(s)
	case Join, Rejoin, Cut, Partition, Mend, Pause, Block, Wait:
		return o.Tended && o.canTend(s)
	default:
		return o.canEdit(s)
	}
}

// spares reports whether the cluster keeps a majority and its state without the directory of a process.
func (o *operator) spares(h *host) bool {
	others := func(other *host) bool { return other != h && other.sound() }
	keep := func(members []process.ID) bool {
		return o.quorum(members, others) && (!o.variant.Disks || o.majority(members, others))
	}
	return keep(o.now.Members) && keep(o.now.Goal()) && o.otherHolds(h)
}

// otherHolds reports whether another member has the present state, and is to stay.
func (o *operator) otherHolds(h *host) bool {
	return len(o.those(o.now.Members, func(other *host) bool {
		return other != h && other.proven && other.hasState && !other.dismissed
	})) > 0
}

func (o logRules) take(s Step) {
	o.awaitRest(s)
	// A change that waits may complete just after one of its members has ended, before any time-out.
	must, begun := o.served && o.now.Target == nil, time.Now().Add(s.Busy)
	o.fewClients = o.fewClients || s.Do == Clients
	ctx, interrupt := o.within(glance) // The cluster may still deliver an interrupted write.
	await := o.launch(ctx, s)
	defer await() //nolint:errcheck // The step may end the walk.
	defer interrupt()
	must = o.do(s, must)
	o.served = false
	if s.Haste > 0 {
		time.Sleep(s.Haste - time.Since(begun))
		interrupt()
	}
	_ = await() // The step may end the process.
	o.noteSent()
	if s.Haste == 0 {
		o.judge(must)
	}
}

// do carries out a step. With must, the cluster has owed service before. It reports whether it does now.
func (o *operator) do(s Step, must bool) bool {
	switch s.Do {
	case Start, Stop, Kill, PowerCut, Lose, Empty:
		must = must && s.Do == Start
		o.suffer(s)
	case Flood:
		o.flood(must)
	case Truncate:
		o.truncate()
	case Fill:
		o.fill(s.N)
	case MoveAll:
		o.moveAll(s.N == 1)
	case Backup:
		o.takeBackup(o.hosts[s.P], patience)
	case Salvage:
		must = false
		o.salvage(s)
	case Restore:
		must = true
		o.close()
		o.numbers.restored()
		o.found(s.N, o.backup)
	case Roll:
		o.roll(o.hosts[s.P], o.hosts[s.Q], s.N)
	case Cycle:
		o.cycle(s.P, Stop+Kind(s.N), s.Away)
	case Overload:
		o.overload(o.hosts[s.P])
	case Evict:
		o.evict(s.P, s.Q)
	case Freeze:
		o.freeze(s.P)
	case Leftover:
		o.leftover(s.N == 1)
	case Throttle, Burst, Degrade, RollBack, RotHistory, RotSnapshot:
		o.troubleDisks(s)
	case Join, Rejoin, Cut, Partition, Mend, Pause, Block, Wait:
		must = false
		o.tend(s)
	default:
		must = o.served
		o.edit(s)
	}
	return must
}

// troubleDisks carries out a step that slows, loads, rolls back or damages disks.
func (o *operator) troubleDisks(s Step) {
	switch s.Do {
	case Throttle:
		o.throttle(s.P)
	case Burst:
		o.burden(s)
	case Degrade:
		o.degrade(s)
	case RollBack:
		o.rollBack(s)
	case RotHistory:
		o.rotHistory(without([]process.ID{s.P, s.Q}, 0), s.N == 1)
	case RotSnapshot:
		o.rotSnapshots(without([]process.ID{s.P, s.Q}, 0))
	default:
	}
}

// suffer starts or ends processes.
func (o *operator) suffer(s Step) {
	h, ids := o.hosts[s.P], []process.ID{s.P}
	if s.P == 0 {
		ids = slices.Sorted(maps.Keys(o.hosts))
	}
	switch s.Do {
	case Start:
		o.start(h)
	case Stop:
		o.stop(h)
	case PowerCut:
		o.crash(o.cluster.PowerFailure, ids...)
	case Empty:
		if o.stop(h); h.gone {
			return
		}
		files := o.cluster.Files(h.id)
		if err := files.RemoveAll(files.PathJoin(h.id.String(), "machine")); err != nil {
			fail(Runs, "the state of %v cannot be deleted: %v", h.id, err)
		}
		h.emptied = true
		o.start(h)
	default:
		o.crash(o.cluster.Kill, ids...)
		if s.Do == Lose {
			h.gone = true
		}
	}
}

// sufferAll starts or ends some processes, one after the other.
func (o *operator) sufferAll(kind Kind, ids []process.ID) {
	for _, id := range ids {
		o.suffer(Step{Do: kind, P: id})
	}
}

// flood writes so much that a process which is down is left behind, or needs an image. With must,
// a thin walk judges OW10.
func (o *operator) flood(must bool) {
	at := o.taker(0)
	if at == nil {
		return
	}
	o.flooded = true
	_, before := at.program.Node().Bounds()
	load := func() {
		for range floodWrites {
			size := o.scaled(floodBytes)
			o.hauled += size
			if err := o.write(at, size); err != nil && must && o.Thin > 0 {
				fail(Moves, "%v answers no write that needs %v: %v", at.id, o.passage(size), err)
			} else if err != nil {
				break // The judge tries again.
			}
			time.Sleep(heartbeat/4 + o.restraint(size)) // Replicas measure their history once a heartbeat.
		}
	}
	if must && o.quiet() {
		o.staysReady(load)
	} else {
		load()
	}
	for _, h := range o.all() {
		h.missed = h.missed || o.Retain && o.Subject == Broadcast && !h.runs()
	}
	if !o.Retain || o.Subject == Broadcast {
		return
	}
	keeps := func(h *host) bool { return h.proven && h.status.FirstBatch <= before }
	for begun := time.Now(); time.Since(begun) < 3*glance; time.Sleep(heartbeat) {
		if o.look(); len(o.those(o.staying(), keeps)) == 0 {
			return // The replicas have written their images, and have truncated.
		}
	}
}

func (o *operator) truncate() {
	o.truncated = true
	for _, id := range o.those(o.staying(), func(h *host) bool { return h.proven && h.able() }) {
		ctx, cancel := o.within(patience)
		err := o.hosts[id].program.truncate(ctx)
		cancel()
		demand(Ends, err, "%v does not truncate", id)
	}
}

// moveAll moves all processes that have a directory by their files alone.
func (o *operator) moveAll(swap bool) {
	var moved, ran []*host
	for _, h := range o.all() {
		if h.runs() {
			ran = append(ran, h)
		}
		if o.stop(h); h.started && !h.gone {
			moved = append(moved, h)
		}
	}
	for i, h := range moved {
		if swap {
			h.address, moved[0].address = moved[0].address, moved[i].address
		} else {
			h.address = o.newAddress("host")
		}
	}
	o.refiled = true
	for _, h := range moved {
		o.refile(h)
	}
	for _, h := range ran {
		if !h.gone {
			o.start(h)
		}
	}
}

func (o *operator) takeBackup(h *host, wait time.Duration) {
	ctx, cancel := o.within(wait)
	defer cancel()
	b, err := h.program.backup(ctx)
	demand(Ends, err, "%v takes no backup", h.id)
	o.compare("the backup", b.content)
	o.backup = b
}
