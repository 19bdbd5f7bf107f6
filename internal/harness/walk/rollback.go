package walk

import (
	"errors"
	"fmt"
	"slices"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/node"
	"paxon/process"
)

// This file has the step in which a disk is put back to an earlier state.

// RollBack starts the voter P on an outdated copy of its directory, and then on the true one. N is the kind
// of the copy. With Unplugged, the other processes lose their power before the copy starts.
const RollBack = kinds + 32

// The kinds of copies.
const (
	OfRunning  = iota // A snapshot of the disk while the process runs.
	OfStopped         // A copy between two starts.
	OfFounding        // A snapshot from the founding. It needs Setting.Snapshots.
	copyKinds
)

// Outdated is the property of a RollBack.
const Outdated Property = "OW25 Outdated"

const (
	// markTime covers a heartbeat with a mark, and the time until a peer stores that.
	markTime = 4 * time.Second
	// rollBackStream separates these draws from the others of a seed.
	rollBackStream = 30
)

// rollBackWords describes a RollBack, and is empty for another step.
func (s Step) rollBackWords() string {
	if s.Do != RollBack {
		return ""
	}
	copied := map[int]string{
		OfRunning: "a snapshot of its running disk", OfStopped: "a copy of its stopped directory",
		OfFounding: "a snapshot from the founding",
	}[s.N]
	return fmt.Sprintf("stop a minority, and write; start %v on %s, beside the others (after a power cut: "+
		"%t) and then beside the minority; bring its true directory back", s.P, copied, s.Unplugged)
}

// rollBack draws a RollBack.
func (d *drawer) rollBack(o *operator) Step {
	return Step{Do: RollBack, P: pick(d, o.serving()...), N: d.IntN(copyKinds), Unplugged: d.IntN(2) == 0}
}

// canRollBack requires a cluster without a fault or a change, in which a peer of P stays up.
func (o *operator) canRollBack(s Step) bool {
	members, all := o.now.Members, o.everybody()
	calm := o.steady() && !o.Tended && !o.throttled && !o.Durable
	if !calm || !slices.Contains(members, s.P) || len(all) < 2 {
		return false
	}
	for _, h := range o.all() {
		if h.able() != slices.Contains(all, h.id) || h.runs() && !h.hasState {
			return false
		}
	}
	stays := func(h *host) bool { return !slices.Contains(minority(members, s.P), h.id) }
	return o.quorum(members, stays) && (s.N != OfFounding || o.hosts[s.P].early != nil)
}

// minority returns as many of the other voters as a majority can spare.
func minority(voters []process.ID, p process.ID) []process.ID {
	return without(voters, p)[:(len(voters)-1)/2]
}

// rollBack judges OW25. The minority knows nothing of the last write, so with the copy it could lose that.
func (o *operator) rollBack(s Step) {
	h, ignorant := o.hosts[s.P], minority(o.now.Members, s.P)
	witnesses := without(without(o.everybody(), s.P), ignorant...)
	o.sufferAll(Stop, ignorant)
	outdated := o.copyOf(h, s.N)
	write := func() error { return o.write(h, 0) }
	demand(Serves, persist(patience, heartbeat, write), "a bare majority takes no write")
	time.Sleep(markTime)
	o.crash(o.cluster.Kill, s.P)
	right := snapshot(o.cluster.Files(s.P), s.P)
	if s.Unplugged {
		o.sufferAll(PowerCut, witnesses)
		o.sufferAll(Start, witnesses)
	}

	o.startOn(h, outdated)
	time.Sleep(glance)
	if err := coreOf(h.program).Err(); !errors.As(err, new(*node.LostDirectoryError)) {
		fail(Outdated, "the copy of %v is not found out beside %v, which know of later votes: "+
			"its error is %v", s.P, witnesses, err)
	}
	o.endCopy(h)

	if o.unaccused {
		_ = o.cluster.Files(s.P).Remove(s.P.String() + "/starts.json") // It cannot fail in memory.
	}
	o.sufferAll(Stop, witnesses)
	o.start(h)
	o.sufferAll(Start, ignorant)
	time.Sleep(glance)
	for _, id := range append(slices.Clone(ignorant), s.P) {
		if o.write(o.hosts[id], 0) == nil {
			fail(Outdated, "%v acknowledges a write with the vote of the proved copy of %v", id, s.P)
		}
	}
	o.endCopy(h)

	o.startOn(h, right)
	o.sufferAll(Start, witnesses)
}

// copyOf returns a kind of copy of the directory of a process, which runs afterwards.
func (o *operator) copyOf(h *host, kind int) vfs.FS {
	switch kind {
	case OfFounding:
		return h.early
	case OfStopped:
		o.stop(h)
		defer o.start(h)
		return snapshot(o.cluster.Files(h.id), h.id)
	}
	return snapshot(h.files, h.id)
}

// endCopy ends a process whose directory owes nothing to a backup.
func (o *operator) endCopy(h *host) {
	if coreOf(h.program).Err() == nil {
		o.cluster.Kill(h.id)
	}
	_ = o.cluster.AwaitEnd(h.id) // The step has judged the error.
	h.release()
}

// startOn replaces the directory of a process that is down, and starts the process.
func (o *operator) startOn(h *host, copied vfs.FS) {
	files := o.cluster.Files(h.id)
	demand(Outdated, files.RemoveAll(h.id.String()), "the directory of %v cannot be deleted", h.id)
	copyDirectory(copied, files, h.id)
	o.start(h)
}

// snapshot copies the directory of a process at one instant. The process may be running.
func snapshot(files vfs.FS, id process.ID) vfs.FS {
	synctest.Wait()
	copied := vfs.NewMem()
	copyDirectory(files, copied, id)
	return copied
}

// copyDirectory makes a durable copy.
func copyDirectory(from, to vfs.FS, id process.ID) {
	_, err := vfs.Clone(from, to, id.String(), id.String(), vfs.CloneSync)
	if err == nil {
		err = durable.SyncDir(to, "")
	}
	demand(Runs, err, "the files of %v cannot be copied", id)
}
