package node

import (
	"cmp"
	"errors"
	"fmt"
	"sort"

	"paxon/internal/curable"
	"paxon/internal/dirs"
	"paxon/internal/durable"
	"paxon/internal/rows"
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

// memoryPerProcess is the share of each process in a segment of the default size. A quarter of it holds the
// longest value of the default limits.
const memoryPerProcess = 36 << 20

// batchOverhead bounds the bytes that a batch has besides Limits.Batch, or besides a single payload.
const batchOverhead = 1 << 10

// FormatMemory makes the segments of a cluster in the directory Memory. Call it once, before any process
// starts. It uses only Cluster, Process, Peers, Memory, the variant, the limits and the owner of Dir.
//
// One segment is the usual number. Of three, one may be lost. Size is that of each in bytes. With 0 it is 36
// MiB for each process, or more if the limits need it. The error is a *ConfigError or that of memory.Format.
func (c Config) FormatMemory(segments int, size uint64) (memory.Layout, error) {
	l := memory.Layout{
		Cluster: c.Cluster, Content: slots.Content, Processes: c.ids(), Segments: segments, Size: size &^ 7,
	}
	if c.Memory == "" {
		return l, &ConfigError{Key: "memory", Came: "missing", Expected: "a directory such as /dev/shm/NAME"}
	}
	if err := c.checkPeers(); err != nil {
		return l, err
	}
	if size == 0 {
		l.Size = max(memoryPerProcess*uint64(len(c.Peers)), c.leastMemory())
	}
	if err := c.fitsMemory(l.Size); err != nil {
		return l, err
	}
	if c.hasTable() {
		return c.formatTable(segments, l.Size)
	}
	return l, c.format(l)
}

// format makes the segments. The owner of Dir is the user of the processes.
func (c Config) format(l memory.Layout) error {
	return memory.FormatFor(dirs.Keeper(c.Dir), c.Memory, l)
}

// leastMemory is the smallest segment for the limits, in whole MiB.
func (c Config) leastMemory() uint64 {
	const mib = 1 << 20
	holds := func(n int) bool { return c.holds(uint64(n) * mib) }
	return mib * uint64(sort.Search(memory.MaxSize/mib, holds))
}

// holds reports whether a segment of a size has room for the longest batch, and for the window.
func (c Config) holds(size uint64) bool {
	if c.hasTable() {
		_, fits := c.tableLayout(size)
		return fits
	}
	l := c.EffectiveOptions().Limits
	layout, err := slots.Plan(size, len(c.Peers))
	return err == nil && layout.MaxValue >= uint64(max(l.Payload, l.Batch))+batchOverhead &&
		layout.Slots >= l.Window
}

func (c Config) fitsMemory(size uint64) error {
	if c.holds(size) {
		return nil
	}
	l := c.EffectiveOptions().Limits
	return &ConfigError{
		Key: "memory", Came: fmt.Sprintf("segments of %d bytes", size),
		Expected: fmt.Sprintf("at least %d MiB, or lower limits than payloadBytes %d, batchBytes %d "+
			"and window %d", c.leastMemory()>>20, l.Payload, l.Batch, l.Window),
	}
}

// checkMemory returns the mistake in a configuration with Memory as a *ConfigError, or nil.
func (c Config) checkMemory(variant seasons.Variant) error {
	wrong := &ConfigError{Key: "memory"}
	switch err := memory.Supported(); {
	case err != nil:
		wrong.Came, wrong.Err = err.Error(), err
	case !variant.Disks && !variant.Rows:
		wrong.Came = "a directory for " + variant.Name
		wrong.Expected = "none, or a variant with summer, grant or table"
	case len(c.Disks) > 0:
		wrong.Came, wrong.Expected = "a directory beside disks", "one of the two keys"
	case c.Join:
		wrong.Came, wrong.Expected = "a directory beside join", "a founder: segments have room for no others"
	default:
		return nil
	}
	return wrong
}

// CheckMemory returns a *ConfigError if a start would refuse the segments. It locks nothing. It returns nil
// without Memory.
func (c Config) CheckMemory() error {
	if c.Memory == "" {
		return nil
	}
	layout, err := memory.Inspect(c.memory())
	if err != nil {
		return AtKey("memory", err)
	}
	used, err := memory.Entered(c.memory())
	if used && storage.Unstarted(c.Dir, c.Storage) {
		err = c.usedShare()
	}
	return cmp.Or(AtKey("memory", err), c.fitsMemory(layout.Size))
}

func (c Config) memory() memory.Config {
	content := slots.Content
	if c.hasTable() {
		content = rows.Content
	}
	return memory.Config{
		Dir: c.Memory, Cluster: c.Cluster, Content: content, Processes: c.ids(), Process: c.Process,
	}
}
