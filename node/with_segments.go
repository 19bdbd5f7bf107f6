package node

import (
	"errors"
	"fmt"

	"paxon/internal/curable"
	"paxon/internal/durable"
	"paxon/node/disks"
	"paxon/node/internal/dirguard"
	"paxon/node/internal/greeting"
	"paxon/node/link"
	"paxon/node/memory"
	"paxon/node/storage"
	"paxon/process"
	"paxon/seasons"
	"paxon/seasons/slots"
	"paxon/wire"
)

// segments is what the two attachments on Config.Memory share: memoryDisks and rowTable.
type segments struct {
	inert
	node *Node
	set  *memory.Set // Nil until the segments are mapped.
}

// open maps the segments. They must be those that the process has used first: trap D4 (docs/traps.md).
func (m *segments) open(*wire.Codec) (err error) {
	n := m.node
	m.set, err = memory.Open(n.config.memory())
	_, absent := errors.AsType[*memory.UnformattedError](err)
	if absent || errors.Is(err, durable.ErrLocked) {
		err = curable.Mark(err) // The volume may come later, and an earlier process may still be ending.
	}
	if err != nil {
		return AtKey("memory", err)
	}
	if err := n.config.fitsMemory(m.set.Layout().Size); err != nil {
		return err
	}
	if err := m.checkFirstUse(); err != nil {
		return err
	}
	if err := m.share(); err != nil {
		return err
	}
	m.set.Enter(n.id) // Only now, or a crash could leave a directory that checkFirstUse refuses.
	for _, s := range m.set.Status() {
		if s.Err != nil {
			n.log.WithError(s.Err).Error("a segment is lost; a majority is left, so the process goes on")
		}
	}
	return nil
}

// checkFirstUse judges a directory that has not used any segments. Its process could decide without a peer,
// so no greeting can do that.
func (m *segments) checkFirstUse() error {
	n := m.node
	if used, err := n.host.Storage.Shares(); used || err != nil {
		return err
	}
	if m.set.Entered(n.id) {
		return n.config.usedShare()
	}
	own, err := n.config.originToClaim()
	if err != nil || own.Backup == "" || m.set.Claim(own.Backup) {
		return err
	}
	return fmt.Errorf("node: %v has begun on the backup %q, the segments in %s on another: expected "+
		"machine.Begin with the same file at all founders: empty %s and call it with that file, or restore "+
		"the whole cluster again on new segments", n.id, own.Backup, n.config.Memory, n.config.Dir)
}

// usedShare is the error for a new directory whose number has used the segments. Its process would give its
// clients the names of earlier ones, and take their messages for delivered.
func (c Config) usedShare() error {
	return fmt.Errorf("node: the directory %s is new, but %v has used the segments in %s before: %s; "+
		"a new or restored cluster needs new segments",
		c.Dir, c.Process, c.Memory, dirguard.Remedy("leave it down: the others go on without it"))
}

// share binds the directory to the segments.
func (m *segments) share() error {
	err := m.node.host.Storage.Share(m.set.Name())
	if other, is := errors.AsType[*storage.AgreedError](err); is {
		return &ConfigError{
			Key: "memory", Came: fmt.Sprintf("the segments named %s", other.Wanted), Err: err,
			Expected: fmt.Sprintf("%s, which %s has used: segments that were made anew have lost all "+
				"promises: restore a backup into a new cluster", other.Found, other.Dir),
		}
	}
	return err
}

func (m *segments) links(_ *link.Config, rules *greeting.Rules) {
	rules.Set = setRule(m.node.id, m.set.Name())
}

func (m *segments) status(s *Status) {
	for i, segment := range m.set.Status() {
		s.Disks = append(s.Disks, disks.Status{Path: segment.Path, Number: i + 1, Err: segment.Err})
	}
}

func (m *segments) close() error {
	if m.set == nil {
		return nil
	}
	return m.set.Close()
}

// memoryDisks is the attachment of a variant whose shared disks are segments.
type memoryDisks struct{ segments }

// host gives the parts a card for the segments, which the event loop polls. The variant keeps its blocks
// there.
func (m *memoryDisks) host(h *seasons.Host, v *seasons.Variant) error {
	n := m.node
	n.loop.Card = memory.NewCard(m.set, nil)
	h.Memory = n.loop.Card
	*v = slots.Under(*v, slots.Config{Overtaken: func(key uint64, _ process.ID) {
		if leader, _ := n.loop.parts.Leader(); leader == n.id { // A follower catches up from its leader.
			n.fenced(key + 1)
		}
	}})
	n.yieldUntilTruncated(v)
	return nil
}
