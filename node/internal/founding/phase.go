package founding

import (
	"fmt"
	"maps"
	"slices"

	"paxon/node/storage"
	"paxon/process"
)

// phase is how far a founding has come. A process goes through them in this order, and skips those that it
// does not need. Before agreeing, a founder also takes a charter that another one offers, unless it listens.
type phase int32

const (
	// listening: the listeningTime is not over, and the founder has no permission yet.
	listening phase = iota
	// listeningPermitted: that time is not over, and the founder has the permission or needs none.
	listeningPermitted
	// awaitingInit: only the permission is missing. Called may take one back, and so return to this phase.
	awaitingInit
	// choosing: the founder makes a charter once all others are connected.
	choosing
	// agreeing: a charter is stored, and the founder waits until the others have it too.
	agreeing
	// founded: the process takes part. Each process that is no new founder begins here.
	founded
)

func (f *Founding) phase() phase { return phase(f.current.Load()) }

func (f *Founding) enter(p phase) { f.current.Store(int32(p)) }

// move enters the phase to, if the founding is in the phase from.
func (f *Founding) move(from, to phase) (moved bool) {
	return f.current.CompareAndSwap(int32(from), int32(to))
}

// begin enters the first phase of a start.
func (f *Founding) begin(stored storage.Charter) {
	f.needsInit = stored.Blank() && !f.AutoInit && !f.restored
	switch {
	case !stored.Waits:
		f.enter(founded)
		close(f.done)
	case !stored.Blank():
		f.enter(agreeing)
	case f.BeyondLoopback && f.needsInit:
		f.enter(listening)
	case f.BeyondLoopback:
		f.enter(listeningPermitted)
	case f.needsInit:
		f.enter(awaitingInit)
	default:
		f.enter(choosing)
	}
}

// Waits reports whether the process is a founder that may not take part yet. Any goroutine may call it.
func (f *Founding) Waits() bool { return f.phase() != founded }

// Done is closed once Waits is false.
func (f *Founding) Done() <-chan struct{} { return f.done }

// Listens reports whether the listeningTime is not over. Any goroutine may call it.
func (f *Founding) Listens() bool { return f.phase() < awaitingInit }

// Init gives the permission, or says why the process founds no cluster. Any goroutine may call it.
func (f *Founding) Init() error {
	if f.Joins {
		return fmt.Errorf("node: %v joins a cluster, and founds none: expected a founder, whose file "+
			"has no join", f.Self)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if why := f.calledBy(); why != "" {
		return fmt.Errorf("node: %v does not found a cluster: %s", f.Self, why)
	}
	if f.move(listening, listeningPermitted) || f.move(awaitingInit, choosing) {
		f.Log.Info("this process has the permission to found a new cluster, until it stops")
		f.Post(f.advance)
	}
	return nil
}

// AwaitsInit reports whether this founder must make no charter. Any goroutine may call it.
func (f *Founding) AwaitsInit() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.awaitsInit()
}

// awaitsInit is AwaitsInit for a caller that has locked mu.
func (f *Founding) awaitsInit() bool {
	p := f.phase()
	return (p == listening || p == awaitingInit) && !f.clusterExists()
}

// maxCallers is how many callers are remembered: as many as a cluster can have.
const maxCallers = 99

// Called is link.Config.Called at a founder that listens. A member that gets far enough refuses the new
// directory, which stops this process. One that does not get so far must keep it from founding as well.
// Another founder need not, because no charter is made without it.
func (f *Founding) Called(from process.ID, failure error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.phase() >= agreeing || slices.Contains(f.Founders, from) {
		return
	}
	_, known := f.callers[from]
	switch {
	case failure == nil && known:
		delete(f.callers, from)
	case failure != nil && !known && len(f.callers) < maxCallers:
		f.callers[from] = failure
		if f.needsInit { // The person who gave the permission may not have known of this caller.
			f.move(listeningPermitted, listening)
			f.move(choosing, awaitingInit)
		}
	default:
		return
	}
	f.Post(f.listeningChanged)
}

// calledBy says which call keeps this process from founding, and what to do. It is empty if none does. The
// caller has locked mu.
func (f *Founding) calledBy() string {
	if len(f.callers) == 0 || f.phase() >= agreeing {
		return ""
	}
	callers := slices.Sorted(maps.Keys(f.callers))
	return fmt.Sprintf("the cluster seems to exist already, because calls of %s to %v have failed (%.500v): "+
		"stop %[2]v and look for its missing directory, or replace it by a process with a new number; if "+
		"the cluster is new, correct the secret or the file of each caller, or stop them and restart %[2]v",
		Names(callers), f.Self, f.callers[callers[0]])
}
