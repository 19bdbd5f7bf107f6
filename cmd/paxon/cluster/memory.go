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
// *DirError if it has none, or has them elsewhere.
func PlaceMemory(dir, parent string) (string, error) {
	link := filepath.Join(dir, memoryName)
	parent, err := filepath.Abs(parent)
	if err != nil {
		return "", err
	}
	if exists(link) {
		return link, checkPlace(dir, parent)
	}
	if exists(filepath.Join(dir, "cluster.json")) {
		return "", &DirError{
			Dir: dir, Came: "has a cluster without shared memory", Expected: "a new directory",
		}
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

// checkPlace returns a *DirError unless the segments that a directory has kept are below an absolute parent.
func checkPlace(dir, parent string) error {
	segments := filepath.Join(dir, memoryName)
	target, err := os.Readlink(segments)
	if err == nil { // Otherwise they are in the directory itself.
		segments = target
	}
	if sameDirectory(filepath.Dir(segments), parent) {
		return nil
	}
	return &DirError{
		Dir: dir, Came: fmt.Sprintf("has its shared memory in %s, not below %s", segments, parent),
		Expected: "the --memory of its first run, no --memory, or a new directory",
	}
}

func sameDirectory(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return a == b || errA == nil && errB == nil && os.SameFile(first, second)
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
	if dir := l.path(1, ""); exists(dir) {
		c.Dir = dir
		return c.Memory, c.CheckMemory()
	}
	_, err := c.FormatMemory(1, 0)
	if _, again := errors.AsType[*memory.FormattedError](err); again {
		err = nil
	}
	return c.Memory, err
}
