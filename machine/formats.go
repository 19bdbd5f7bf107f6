package machine

import (
	"errors"
	"os"
	"slices"
	"sync"

	"paxon/internal/durable"
	"paxon/internal/hidden"
	"paxon/internal/services"
	"paxon/internal/wait"
	"paxon/machine/internal/dialect"
	"paxon/node"
)

// formats decides whether StructImage and MapImage write format 2, which stores the types. A replica begins
// to once it has met all other replicas, and their last greetings say that they can read that format. Until
// then, each process can go back to an earlier build, and can fetch any snapshot.
//
// Replicas need not change over at the same command, because each reads both formats, and digests tell their
// format. A variant with liars needs equal snapshots, so it keeps format 1.
type formats struct {
	host  *host
	close func()
	wake  chan struct{}

	mu    sync.Mutex
	typed bool
	used  bool // The machine uses the helpers. No other machine gets the file.
}

// typedFile is an empty file beside the snapshots. It lets a replica go on with format 2 after a restart,
// although a peer is down.
const typedFile = "typed"

func (f *formats) init(h *host) {
	f.host, f.close, f.wake = h, dialect.OpenReplica(), make(chan struct{}, 1)
	_, err := h.config.Node.Storage.FS.Stat(f.path())
	f.typed, f.used = err == nil, err == nil
}

func (f *formats) path() string {
	return f.host.config.Node.Storage.FS.PathJoin(f.host.folder(), typedFile)
}

// imaged is state.Config.Imaged. A snapshot of format 2 shows that some replica has changed over.
func (f *formats) imaged(typed bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.typed, f.used = f.typed || typed, true
	wait.Wake(f.wake)
}

// isTyped is state.Config.Typed.
func (f *formats) isTyped() bool {
	typed, _ := f.decide()
	return typed
}

// decide also returns to format 1 while a replica runs an earlier build after all.
func (f *formats) decide() (typed, used bool) {
	if f.host.config.Node.Byzantine() {
		return false, false
	}
	all, earlier := f.survey()
	f.mu.Lock()
	defer f.mu.Unlock()
	f.typed = (f.typed || all) && !earlier
	return f.typed, f.used
}

// survey reports whether all replicas are known to read format 2, and whether one is known not to. A newcomer
// or a replica that lags does not know all replicas yet.
func (f *formats) survey() (all, earlier bool) {
	h, peers := f.host, hidden.Get(f.host.node)
	epoch, _ := peers.Epochs()
	members := h.node.Members()
	all = slices.ContainsFunc(members, func(m node.Member) bool { return m.ID == h.node.ID() })
	for _, m := range members {
		votesOnly := m.Role == "auxiliary" || !h.config.Node.Composition.Roles.Keeps(m.ID)
		if m.ID == h.node.ID() || votesOnly || m.Role == "leaving" {
			continue
		}
		knows, met := peers.Knows(m.ID, services.FeatureTypedImages)
		all = all && knows
		earlier = earlier || met && !knows
	}
	_, told := peers.Epochs() // It now covers each greeting that was counted.
	return all && epoch >= told, earlier
}

// record is the goroutine that decides after each new connection, and keeps the file up to date.
func (f *formats) record() {
	for h := f.host; ; {
		_, connected := h.node.PeerLinks()
		if typed, used := f.decide(); used && !h.stranded() {
			if err := f.store(typed); err != nil {
				h.node.Log().WithError(err).Debug("noting the format of the snapshots has failed")
			}
		}
		select {
		case <-connected:
		case <-f.wake:
		case <-h.stopped.Done():
			return
		}
	}
}

func (f *formats) store(typed bool) error {
	fs := f.host.config.Node.Storage.FS
	switch _, err := fs.Stat(f.path()); {
	case errors.Is(err, os.ErrNotExist) && typed:
		return durable.Replace(fs, f.path(), nil)
	case err == nil && !typed:
		return fs.Remove(f.path())
	default:
		return nil
	}
}
