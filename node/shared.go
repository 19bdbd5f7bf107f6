package node

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/sirupsen/logrus"

	"paxon/internal/text"
	"paxon/node/disks"
	"paxon/node/link"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
	"paxon/wire"
)

// patience is how long a process that stops waits for shared disks that hang.
const patience = time.Second

// DisksError is why two processes refuse each other: they have different sets of shared disks.
type DisksError struct {
	// Process is the process that has found it out, and Peer the other one.
	Process, Peer process.ID
	// Set is the name of the set that Process uses, and Came of the one that Peer uses.
	Set, Came string
}

func (e *DisksError) Error() string {
	return fmt.Sprintf("node: %v uses the shared disks of the set %s, %v those of %s: processes with "+
		"different disks could decide differently: list the same disks or memory at all processes",
		e.Process, e.Set, e.Peer, e.Came)
}

// openShared opens the shared disks or the segments, if the variant has them.
func (n *Node) openShared(variant seasons.Variant, records *wire.Codec) error {
	switch {
	case !variant.Disks && !variant.Rows:
		return nil
	case n.config.Memory != "":
		return n.openMemory()
	}
	if err := n.openDisks(records); err != nil {
		return fmt.Errorf("node: the shared disks: %w", err)
	}
	return nil
}

// openDisks opens the shared disks. They must be those that the process has used first.
func (n *Node) openDisks(records *wire.Codec) (err error) {
	n.disks, err = disks.Open(disks.Config[register.Copy]{
		Cluster: n.config.Cluster, Process: n.config.Process, Processes: n.config.ids(),
		Paths: n.config.Disks, Post: n.inbox.post, Report: n.diskChanged, Fenced: n.fenced,
		Changes: func(b register.Copy) bool { return tob.IsEdit(b.Value) },
		Encode:  func(dst []byte, b register.Copy) ([]byte, error) { return records.Append(dst, b) },
		Decode: func(encoded []byte) (register.Copy, error) {
			v, err := records.Decode(encoded)
			if err != nil {
				return register.Copy{}, err
			}
			b, ok := v.(register.Copy)
			if !ok {
				return b, fmt.Errorf("it holds a %T, expected a %T", v, b)
			}
			return b, nil
		},
	})
	if err != nil {
		return err
	}
	return n.storage.Share(n.disks.Set())
}

// fenced is called on the event loop when this process has looked for a block that was dropped.
func (n *Node) fenced(below uint64) {
	b := &n.loop.behind
	b.fence = max(b.fence, register.Instance(below))
	b.look(n.loop.parts.TOB())
}

// compareDisks makes greetings compare the sets of shared disks, or of segments.
func (n *Node) compareDisks(c *link.Config) {
	introduce, judge, set := c.Introduce, c.Judge, ""
	if n.segments != nil {
		set = n.segments.Name()
	} else {
		set = n.disks.Set()
	}
	c.Introduce = func(to process.ID) link.Introduction {
		i := introduce(to)
		i.Disks = set
		return i
	}
	c.Judge = func(p process.ID, i link.Introduction) error {
		if i.Disks != "" && i.Disks != set {
			return &DisksError{Process: n.id, Peer: p, Set: set, Came: i.Disks}
		}
		return judge(p, i)
	}
}

// diskChanged is called when a shared disk begins to fail, and when it works again.
func (n *Node) diskChanged(disk int, path string, err error) {
	all, fail := usedDisks(n.disks.Status())
	log := n.log.WithFields(logrus.Fields{
		"disk": disk + 1, "of": all, "failing": fail, "path": path,
	})
	switch {
	case err == nil:
		log.Info("shared disk works again")
	case n.majorityFails():
		log.WithError(err).Error(noMajority)
	default:
		log.WithError(err).Error("shared disk fails; a majority works, so the process goes on")
	}
}

const noMajority = "no majority of the shared disks works: nothing is decided until one does"

// majorityFails says whether too few shared disks work to decide anything. It is false if there are none.
func (n *Node) majorityFails() bool {
	if n.disks == nil {
		return false
	}
	all, failing := usedDisks(n.disks.Status())
	return all-failing < process.Majority(all)
}

// usedDisks counts the disks of the newest configuration, and those of them that fail.
func usedDisks(status []disks.Status) (all, failing int) {
	for _, s := range status {
		if s.State == process.DiskUsed {
			if all++; s.Err != nil {
				failing++
			}
		}
	}
	return all, failing
}

// prepareDisks gives the new disks of an edit their names. It does not outlast ctx, even if a disk hangs.
func (n *Node) prepareDisks(ctx context.Context, paths []string) ([]process.SharedDisk, error) {
	if len(paths) == 0 {
		return nil, nil
	}
	if n.disks == nil {
		return nil, &ConfigError{
			Key: "disks", Came: "a new shared disk", Expected: "a variant with summer, on disks",
		}
	}
	prepared, over := make([]process.SharedDisk, len(paths)), make(chan error, 1)
	go func() {
		var err error
		for i := 0; i < len(paths) && err == nil; i++ {
			prepared[i], err = n.prepareDisk(paths[i])
		}
		over <- err
	}()
	select {
	case err := <-over:
		return prepared, err
	case <-ctx.Done():
		return nil, context.Cause(ctx)
	}
}

func (n *Node) prepareDisk(path string) (process.SharedDisk, error) {
	if !filepath.IsAbs(path) || !text.IsPlain(path) {
		return process.SharedDisk{}, &ConfigError{
			Key: "disks", Came: fmt.Sprintf("%.80q", path),
			Expected: "an absolute path without control characters, the same at all processes",
		}
	}
	disk, err := n.disks.Prepare(filepath.Clean(path))
	if err != nil {
		return disk, &ConfigError{
			Key: "disks", Came: err.Error(), Err: err,
			Expected: fmt.Sprintf("an empty directory that all processes may write to, also %v", n.id),
		}
	}
	return disk, nil
}

// checkWorkingDisks returns a *ConfigError if an edit of the disks would leave no majority that works here.
// No later edit could be decided then.
func (n *Node) checkWorkingDisks(e tob.Edit, next tob.Configuration) error {
	if len(e.AddDisks)+len(e.RemoveDisks) == 0 {
		return nil
	}
	var failing []int
	used := next.DisksIn(process.DiskUsed)
	for _, s := range n.disks.Status() {
		if s.Err != nil && slices.Contains(used, s.Number-1) {
			failing = append(failing, s.Number)
		}
	}
	if len(used)-len(failing) >= process.Majority(len(used)) {
		return nil
	}
	return &ConfigError{
		Key: "disks", Came: fmt.Sprintf("%d would be left, of which %v fail", len(used), failing),
		Expected: "a majority that works: remove the disks that fail first",
	}
}

// usesDisks reports whether some disks count in a configuration.
func usesDisks(c tob.Configuration, some []process.SharedDisk) bool {
	return !slices.ContainsFunc(c.Disks, func(d process.SharedDisk) bool {
		named := func(o process.SharedDisk) bool { return o.Name == d.Name }
		return d.State != process.DiskUsed && slices.ContainsFunc(some, named)
	})
}

// checkDisks returns the mistake in the disks of a configuration as a *ConfigError, or nil.
func (c Config) checkDisks(variant seasons.Variant) error {
	switch {
	case c.Memory != "":
		return c.checkMemory(variant)
	case variant.Rows, variant.Memory && len(c.Disks) == 0:
		return &ConfigError{
			Key: "memory", Came: "missing for " + variant.Name + ", which assumes shared memory",
			Expected: "a directory such as /dev/shm/NAME, which \"paxon memory format\" has prepared",
		}
	case variant.Disks && len(c.Disks) == 0:
		return &ConfigError{
			Key: "disks", Came: "none for " + variant.Name + ", which assumes shared disks",
			Expected: "the directories of the disks that all processes share: with 3, one may fail; " +
				"or the key memory, on one machine",
		}
	case !variant.Disks && len(c.Disks) > 0:
		return &ConfigError{
			Key: "disks", Came: fmt.Sprintf("%d for %s", len(c.Disks), variant.Name),
			Expected: "none, or a variant with summer, which shares disks",
		}
	}
	return nil
}
