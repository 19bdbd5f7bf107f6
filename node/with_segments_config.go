package node

import (
	"cmp"
	"fmt"
	"sort"

	"paxon/internal/dirs"
	"paxon/node/memory"
	"paxon/node/rows"
	"paxon/node/storage"
	"paxon/seasons"
	"paxon/seasons/slots"
)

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
