package node

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/internal/durable"
	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/process"
	"paxon/seasons"
	"paxon/wire"
)

// featureFollower says that the sender is a machine.Follower.
const featureFollower = "follower"

// followerFormat names an empty file in the directory of a process, which says that this process or that peer
// is a machine.Follower.
const followerFormat = "p%d.follower"

// followers is the attachment of each process that is a machine.Follower, or may have one as a peer. Such a
// cluster has a state, so a truncated history is no backup of it, at whichever process.
//
// A Follower notes itself, because its folder of snapshots may be discarded. Another process notes each peer
// that is one during the greeting, and so before it can copy a truncated history from that peer. The notes
// are durable, so they also serve a process that is stopped, or has met no peer since its start. A note goes
// when its process returns to Open, or has left the cluster.
type followers struct {
	inert
	node *Node
	fs   vfs.FS

	mu    sync.Mutex // Greetings run concurrently.
	noted []process.ID
}

// attachFollowers adds the attachment, unless the cluster is one of replicas or has liars. No Follower can be
// part of those.
func (n *Node) attachFollowers(v seasons.Variant) {
	if v.Liars == nil && !n.replica {
		n.followers = &followers{node: n}
		n.attachments = append(n.attachments, n.followers)
	}
}

func (f *followers) open(*wire.Codec) (err error) {
	n := f.node
	f.fs = n.host.Dir.FS
	if f.noted, err = notedFollowers(f.fs, n.config.Dir); err != nil {
		return err
	}
	follows := n.config.Storage.Imaged
	if err := f.note(n.id, follows); err != nil || !follows {
		return err
	}
	return f.forget(func(p process.ID) bool { return p != n.id }) // It does not keep those up to date.
}

func (f *followers) links(c *link.Config, rules *greeting.Rules) {
	if f.node.config.Storage.Imaged {
		c.Features = append(c.Features, featureFollower)
		return
	}
	rules.Followers.Learn = func(p process.ID, i link.Introduction) error {
		return f.note(p, i.Knows(featureFollower))
	}
}

func (f *followers) close() error { return f.forget(f.hasLeft) }

func (f *followers) hasLeft(p process.ID) bool {
	return p != f.node.id && slices.Contains(f.node.roster.latest.Load().Retired, p)
}

// note durably writes down whether a process is a Follower.
func (f *followers) note(p process.ID, follows bool) error {
	if !follows {
		return f.forget(func(noted process.ID) bool { return noted == p })
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if slices.Contains(f.noted, p) {
		return nil
	}
	if err := durable.Replace(f.fs, followerNote(f.fs, f.node.config.Dir, p), nil); err != nil {
		return err
	}
	f.noted = append(f.noted, p)
	return nil
}

// forget durably removes some notes.
func (f *followers) forget(which func(process.ID) bool) error {
	f.mu.Lock()
	defer f.mu.Unlock()
	dir := f.node.config.Dir
	for i := slices.IndexFunc(f.noted, which); i >= 0; i = slices.IndexFunc(f.noted, which) {
		err := f.fs.Remove(followerNote(f.fs, dir, f.noted[i]))
		if err == nil {
			err = durable.SyncDir(f.fs, dir)
		}
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return err
		}
		f.noted = slices.Delete(f.noted, i, i+1)
	}
	return nil
}

// knownFollowers returns the processes of the cluster that were Followers when this one last heard of them.
func (n *Node) knownFollowers() []process.ID {
	f := n.followers
	if f == nil {
		return nil
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(f.noted), f.hasLeft)
}

func followerNote(fs vfs.FS, dir string, p process.ID) string {
	return fs.PathJoin(dir, fmt.Sprintf(followerFormat, p))
}

// notedFollowers returns the processes that a directory has notes of, in ascending order.
func notedFollowers(fs vfs.FS, dir string) (noted []process.ID, err error) {
	names, err := fs.List(dir)
	for _, name := range names {
		var p process.ID
		_, unread := fmt.Sscanf(name, followerFormat, &p)
		if unread == nil && name == fmt.Sprintf(followerFormat, p) {
			noted = append(noted, p)
		}
	}
	slices.Sort(noted)
	return noted, err
}
