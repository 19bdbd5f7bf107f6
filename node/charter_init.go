package node

import (
	"fmt"
	"maps"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/origin"
	"paxon/node/backup"
	"paxon/process"
)

// Founders that are all on empty directories cannot tell a new cluster from one whose volumes are missing.
// Only a person knows. So a founder makes no charter until it has that person's permission. One founder's is
// enough, because the others take the charter that it offers. Go programs on loopback are exempt by default,
// or each of their tests would wait.
//
// The permission is in memory only. In a file or a setting it would still be there when the volumes go
// missing.

// Init says that the cluster is new, and lets this process found it. Call it once, at one founder, when a
// person asks for that, as "paxon init" does. Never call it at each start: founders whose directories are
// missing would then begin a second cluster.
//
// Founders on empty directories need Init if their links are beyond loopback or they have Config.AwaitInit,
// unless they have Config.AutoInit. It does not wait: see AwaitFounding. The permission ends with this start
// of the process. If the cluster is founded already, Init does nothing.
//
// Init fails at a process that joins. It also fails if a process that is no founder has called this one, and
// could not check its directory, as with another secret. That caller may belong to the existing cluster.
func (r *running) Init() error {
	if err := r.Err(); err != nil {
		return err
	}
	f := r.founding
	if f.joins {
		return fmt.Errorf("node: %v joins a cluster, and founds none: expected a founder, whose file "+
			"has no join", r.id)
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.waits.Load() {
		return nil
	}
	if why := f.calledBy(); why != "" {
		return fmt.Errorf("node: %v does not found a cluster: %s", r.id, why)
	}
	if f.needsInit && !f.permitted {
		r.log.Info("this process has the permission to found a new cluster, until it stops")
	}
	f.permitted = true
	r.inbox.Post(f.advance)
	return nil
}

// AwaitsInit reports whether this process is a founder that waits, and has no permission to found its
// cluster. Another founder may have one. See Init.
func (r *running) AwaitsInit() bool {
	f := r.founding
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.waits.Load() && f.awaitsInit()
}

// awaitsInit reports whether this founder must make no charter. The caller has locked mu.
func (f *founding) awaitsInit() bool {
	return f.needsInit && !f.permitted && len(f.charter) == 0 && !f.clusterExists()
}

// restored reports whether the directory of a founder continues a backup. A person has then prepared it.
// Under the name of a restored cluster, no other directory starts: see checkRestored.
func restored(c Config, files vfs.FS) (bool, error) {
	if id, _ := backup.Origin(c.Cluster); id != "" {
		return true, nil
	}
	begun, err := origin.Read(files, c.Dir)
	return begun.Backup != "", err
}

// called is link.Config.Called at a founder that listens. A member that gets far enough refuses the new
// directory, which stops this process. One that does not get so far must keep it from founding as well.
// Another founder need not, because no charter is made without it.
func (f *founding) called(from process.ID, failure error) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.charter) > 0 || slices.Contains(f.founders, from) {
		return
	}
	_, known := f.callers[from]
	switch {
	case failure == nil && known:
		delete(f.callers, from)
	case failure != nil && !known && len(f.callers) < MaxProcesses:
		f.callers[from] = failure
		f.permitted = false // The person may not have known of this caller.
	default:
		return
	}
	f.host.inbox.Post(f.listeningChanged)
}

// calledBy says which call keeps this process from founding, and what to do. It is empty if none does. The
// caller has locked mu.
func (f *founding) calledBy() string {
	if len(f.callers) == 0 || len(f.charter) > 0 {
		return ""
	}
	callers := slices.Sorted(maps.Keys(f.callers))
	return fmt.Sprintf("the cluster seems to exist already, because calls of %s to %v have failed (%.500v): "+
		"stop %[2]v and look for its missing directory, or replace it by a process with a new number; if "+
		"the cluster is new, correct the secret or the file of each caller, or stop them and restart %[2]v",
		names(callers), f.host.id, f.callers[callers[0]])
}
