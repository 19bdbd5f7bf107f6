package node

import (
	"fmt"
	"slices"
	"sync/atomic"

	"paxon/caspaxos"
	"paxon/node/internal/founding"
	"paxon/node/internal/host"
	"paxon/node/storage"
	"paxon/process"
)

// Until the members change, each process of Registers takes the founders and quorums from its own settings.
// With other settings, its quorums could miss those that have acknowledged a change. So a directory is bound
// to its founding, which is the first configuration:
//
//   - The binding is durable before the charter. Until then, an operator can correct the settings.
//   - A directory of an earlier build has no charter. It is bound before its first vote, or at its next start
//     if it has voted.
//   - A newcomer is bound to storage.Outside until it learns a configuration of its cluster. If it restarts
//     without Join meanwhile, it is a new founder, and waits for a charter.
//   - The binding ends once a change of members is complete. The settings then give only addresses.
//
// The binding is in agreed.json, where CheckDirectory can read it beside a running process. The record of
// caspaxos.RecordFounding cannot serve: it may come before the first vote, or long after it.

// foundingError is why a directory refuses a start. It has the advice for Registers.
type foundingError struct{ *storage.AgreedError }

func (e foundingError) Error() string {
	return fmt.Sprintf("%s belongs to the cluster of %s, not of %s: other founders or quorums could lose "+
		"acknowledged writes: keep the directory, and set the keys peers, prepare, accept and join back, "+
		"except for addresses; change members by %q; if a majority is lost for good, restore a backup as a "+
		"new cluster", e.Dir, e.Found, e.Wanted, kvMembers)
}

func (e foundingError) Unwrap() error { return e.AgreedError }

// foundingText describes a first configuration. Directories store the text, so it must never change.
func foundingText(c caspaxos.Configuration) string {
	founders := founding.Names(c.Proposers)
	majorities := quorumsText(caspaxos.MajorityOf(c.Proposers))
	prepare := quorumsText(c.Prepare)
	accept := quorumsText(c.Accept)
	if prepare == majorities && accept == majorities {
		return founders
	}
	return fmt.Sprintf("%s (prepare: %s; accept: %s)", founders, prepare, accept)
}

// quorumsText describes quorums. The order of their sets does not count.
func quorumsText(q caspaxos.Quorums) string {
	if len(q.Sets) == 0 {
		return fmt.Sprintf("%d of %d", q.Least, q.Among)
	}
	sets := slices.Clone(q.Sets)
	slices.SortFunc(sets, slices.Compare)
	return fmt.Sprintf("%d", slices.CompactFunc(sets, slices.Equal))
}

// compareFounding returns a foundingError if a directory is bound to another founding than the wanted one.
// An empty text fits any other.
func compareFounding(dir, recorded, wanted string) error {
	if recorded == "" || wanted == "" || recorded == wanted {
		return nil
	}
	return foundingError{&storage.AgreedError{Dir: dir, What: "members", Found: recorded, Wanted: wanted}}
}

// checkFounding compares the settings with the binding of their directory. Those with Join name no founding.
func (c RegistersConfig) checkFounding() error {
	if c.Join {
		return nil
	}
	recorded, err := storage.ReadFounding(c.Dir, c.Storage)
	if err != nil || recorded == storage.Outside {
		return err
	}
	return compareFounding(c.Dir, recorded, foundingText(c.initial()))
}

// foundedBy reports whether a configuration is the first one, and has a process as a founder.
func foundedBy(c caspaxos.Configuration, p process.ID) bool {
	return c.Epoch == foundingEpoch && slices.Contains(c.Proposers, p)
}

// endsFounding reports whether a configuration completes a change of members.
func endsFounding(c caspaxos.Configuration) bool {
	return c.Epoch > foundingEpoch && len(c.Target) == 0
}

// binding is the store of the parts of Registers. It binds the directory before it lets a vote through. It
// belongs to the event loop, but greetings read the field voted.
type binding struct {
	process.Store
	host    *host.Host
	due     string // The founding that the next vote binds the directory to. It is empty if there is none.
	bound   bool
	outside bool // It is bound to storage.Outside.
	voted   atomic.Bool
}

// open compares the binding with the settings and the stored state of a start, and brings it up to date.
func (b *binding) open(c RegistersConfig, parts *caspaxos.Process) error {
	recorded, err := storage.ReadFounding(c.Dir, c.Storage)
	if err != nil {
		return err
	}
	b.bound = recorded != ""
	b.voted.Store(parts.HasVoted())
	current := parts.Configuration()
	b.outside = recorded == storage.Outside
	if endsFounding(current) || b.outside && current.Epoch > foundingEpoch {
		return b.release()
	}
	inForce := ""
	if foundedBy(current, c.Process) {
		inForce = foundingText(current)
	}
	wanted := inForce
	if !c.Join {
		wanted = foundingText(c.initial())
	}
	if recorded != "" {
		return compareFounding(c.Dir, recorded, wanted)
	}
	if c.Join && current.Epoch == foundingEpoch && parts.Outside() && !parts.HasVoted() {
		b.bound, b.outside = true, true
		return b.host.Storage.SetFounding(storage.Outside)
	}
	if wanted != inForce {
		return nil // A stored configuration overrides the settings, so they do no harm.
	}
	b.due = wanted
	if parts.HasVoted() && !b.host.Founding.Waits() { // A founder that waits has only a backup's copies.
		return b.bind()
	}
	return nil
}

// Put implements process.Store. If the directory cannot be bound, the process stops without the vote.
func (b *binding) Put(space process.Space, key uint64, record process.Record, done func()) {
	if b.due != "" && caspaxos.IsVote(space, key) {
		if b.host.Err() != nil {
			return
		}
		if err := b.bind(); err != nil {
			b.host.Fail(err)
			return
		}
	}
	standing, isStanding := record.(caspaxos.Standing)
	if isStanding && b.outside && standing.Configuration.Epoch > foundingEpoch {
		// Before the record: a directory that has learnt of its cluster must never pass for a new one.
		if err := b.release(); err != nil {
			b.host.Fail(err)
			return
		}
	}
	if isStanding && endsFounding(standing.Configuration) {
		done = b.releaseBefore(done)
	}
	b.Store.Put(space, key, record, done)
}

// bind records the founding that is due.
func (b *binding) bind() error {
	if b.due == "" {
		return nil
	}
	if err := b.host.Storage.SetFounding(b.due); err != nil {
		return err
	}
	b.due = ""
	b.bound = true
	b.voted.Store(true)
	return nil
}

// release ends the binding, if there is one.
func (b *binding) release() error {
	if !b.bound {
		return nil
	}
	b.bound, b.outside = false, false
	return b.host.Storage.SetFounding("")
}

// releaseBefore returns a callback that ends the binding, and then calls done, which may be nil.
func (b *binding) releaseBefore(done func()) func() {
	return func() {
		if err := b.release(); err != nil {
			b.host.Fail(err)
		} else if done != nil {
			done()
		}
	}
}
