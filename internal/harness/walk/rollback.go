package walk

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing/synctest"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

// This file has what both operators know of a disk that is put back to an earlier state.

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

// withRollBack is next with one RollBack, which comes after a drawn number of steps, as soon as it is
// possible.
func withRollBack[O degrader](seed uint64, next func(O) (Step, bool)) func(O) (Step, bool) {
	d := &drawer{Rand: rand.New(rand.NewPCG(seed, rollBackStream))}
	before := d.IntN(fewestSteps)
	taken := false
	return func(o O) (Step, bool) {
		if taken || before > 0 {
			before--
			return next(o)
		}
		s := Step{Do: RollBack, P: pick(d, o.serving()...), N: d.IntN(copyKinds), Unplugged: d.IntN(2) == 0}
		taken = o.can(s)
		if taken {
			return s, true
		}
		return next(o)
	}
}

// rollBack is the step in one cluster. The functions are those of its operator.
type rollBack struct {
	Step
	cluster   *nodetest.Cluster
	voters    []process.ID
	all       []process.ID // The processes that run.
	early     vfs.FS       // The snapshot of P from the founding, or nil.
	unaccused bool         // See Setting.

	start func(id process.ID)
	end   func(how Kind, id process.ID) // How is Stop, Kill or PowerCut.
	write func(id process.ID) error
	// files returns the file system of the running P, and err why P has ended. Drop forgets an ended P.
	files func() vfs.FS
	err   func() error
	drop  func()
}

// minority returns as many of the other voters as a majority can spare.
func minority(voters []process.ID, p process.ID) []process.ID {
	return without(voters, p)[:(len(voters)-1)/2]
}

// take judges OW25. The minority knows nothing of the last write, so with the copy it could lose that.
func (r rollBack) take() {
	ignorant := minority(r.voters, r.P)
	witnesses := without(without(r.all, r.P), ignorant...)
	r.endAll(Stop, ignorant)
	outdated := r.copy()
	r.writeAt(r.P)
	time.Sleep(markTime)
	r.end(Kill, r.P)
	right := snapshot(r.cluster.Files(r.P), r.P)
	if r.Unplugged {
		r.endAll(PowerCut, witnesses)
		r.startAll(witnesses)
	}

	r.putBack(outdated)
	r.start(r.P)
	time.Sleep(glance)
	if _, proved := errors.AsType[*node.LostDirectoryError](r.err()); !proved {
		r.fail("the copy of %v is not found out beside %v, which know of later votes: its error is %v",
			r.P, witnesses, r.err())
	}
	r.endCopy()

	if r.unaccused {
		_ = r.cluster.Files(r.P).Remove(r.P.String() + "/starts.json") // It cannot fail in memory.
	}
	r.endAll(Stop, witnesses)
	r.start(r.P)
	r.startAll(ignorant)
	time.Sleep(glance)
	for _, id := range append(slices.Clone(ignorant), r.P) {
		if r.write(id) == nil {
			r.fail("%v acknowledges a write with the vote of the proved copy of %v", id, r.P)
		}
	}
	r.endCopy()

	r.putBack(right)
	r.start(r.P)
	r.startAll(witnesses)
}

// copy returns the directory of P as the step asks for it. P runs afterwards.
func (r rollBack) copy() vfs.FS {
	switch r.N {
	case OfFounding:
		return r.early
	case OfStopped:
		r.end(Stop, r.P)
		defer r.start(r.P)
		return snapshot(r.cluster.Files(r.P), r.P)
	}
	return snapshot(r.files(), r.P)
}

// writeAt repeats a write until it is acknowledged.
func (r rollBack) writeAt(id process.ID) {
	for begun := time.Now(); ; time.Sleep(heartbeat) {
		err := r.write(id)
		if err == nil {
			return
		}
		if time.Since(begun) > patience {
			panic(&Failure{Property: Serves, What: fmt.Sprintf("a bare majority takes no write: %v", err)})
		}
	}
}

// endCopy ends P, whose directory owes nothing to a backup.
func (r rollBack) endCopy() {
	if r.err() == nil {
		r.cluster.Kill(r.P)
	}
	_ = r.cluster.AwaitEnd(r.P) // The step has judged the error.
	r.drop()
}

func (r rollBack) startAll(ids []process.ID) {
	for _, id := range ids {
		r.start(id)
	}
}

func (r rollBack) endAll(how Kind, ids []process.ID) {
	for _, id := range ids {
		r.end(how, id)
	}
}

// putBack replaces the directory of P, which is down.
func (r rollBack) putBack(copied vfs.FS) {
	files := r.cluster.Files(r.P)
	if err := files.RemoveAll(r.P.String()); err != nil {
		r.fail("the directory of %v cannot be deleted: %v", r.P, err)
	}
	copyDirectory(copied, files, r.P)
}

func (rollBack) fail(format string, args ...any) {
	panic(&Failure{Property: Outdated, What: fmt.Sprintf(format, args...)})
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
	if err != nil {
		panic(&Failure{Property: Runs, What: fmt.Sprintf("the files of %v cannot be copied: %v", id, err)})
	}
}
