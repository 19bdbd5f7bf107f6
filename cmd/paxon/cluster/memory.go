package cluster

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"paxon/node"
	"paxon/node/memory"
	"paxon/process"
	"paxon/seasons"
)

// memoryName is the directory of a cluster's segments, or a link to it.
const memoryName = "memory"

// PlaceMemory makes the cluster of a directory use segments, in a new directory below parent. It returns that
// of the segments. Call it before NewLocal. A cluster that has run before keeps its segments. The error is a
// *DirError if it has none.
func PlaceMemory(dir, parent string) (string, error) {
	link := filepath.Join(dir, memoryName)
	if exists(link) {
		return link, nil
	}
	if exists(filepath.Join(dir, "cluster.json")) {
		return "", &DirError{
			Dir: dir, Came: "has a cluster without shared memory", Expected: "a new directory",
		}
	}
	parent, err := filepath.Abs(parent)
	if err != nil {
		return "", err
	}
	segments, err := os.MkdirTemp(parent, "paxon-")
	if err != nil {
		return "", fmt.Errorf("%w: expected a directory for shared memory, such as /dev/shm", err)
	}
	if err := os.Symlink(segments, link); err != nil {
		return "", errors.Join(err, os.Remove(segments))
	}
	return segments, nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// shareMemory returns the directory of the segments, which is empty for a cluster without any. It formats
// them only before the first start: new segments under old processes are trap D4 (docs/traps.md).
func (l *Local) shareMemory(variant seasons.Variant) (string, error) {
	c := node.Config{
		Cluster: l.name, Process: 1, Memory: filepath.Join(l.dir, memoryName),
		Peers: map[process.ID]string{},
	}
	if c.Composition = &variant; !variant.Memory && !variant.Rows && (!variant.Disks || !exists(c.Memory)) {
		return "", nil
	}
	for id := range l.config.Processes {
		c.Peers[process.ID(id+1)] = ""
	}
	if exists(l.path(1, "")) {
		return c.Memory, c.CheckMemory()
	}
	_, err := c.FormatMemory(1, 0)
	if _, again := errors.AsType[*memory.FormattedError](err); again {
		err = nil
	}
	return c.Memory, err
}
