package disks

import (
	"cmp"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"paxon/internal/dirs"
)

const (
	maxGroup = 64 // Requests.
	writers  = 8  // Blocks that are written at once, so that the file system can merge their fsyncs.
)

// groupOf returns the first requests of a queue that may be carried out together, writes first. That keeps
// the order of the requests of each key.
func groupOf(queue []*request) []*request {
	for i, r := range queue {
		sameKey := func(q *request) bool { return q.key == r.key }
		overtakes := r.file != nil && slices.ContainsFunc(queue[:i], sameKey)
		if overtakes || i == maxGroup {
			return queue[:i]
		}
	}
	return queue
}

// attempt tries a group. Its requests share an fsync of the directory, a listing of the owners, and the
// check that the disk was in place all the time. All writes are durable before the first read.
func (v *volume) attempt(group []*request) error {
	if v.attached == nil {
		if err := v.attach(); err != nil {
			return err
		}
	}
	if time.Since(v.measured) >= v.timeout/ticks {
		var s Status
		s.Free, s.Size, s.FreeInodes, s.Inodes = dirs.Room(v.attached.lock.Fd())
		v.update(func() { v.room, v.measured = s, time.Now() })
	}
	writes := slices.DeleteFunc(slices.Clone(group), func(r *request) bool { return r.file == nil })
	if len(writes) > 0 {
		err := v.write(writes)
		if v.wrote(writes, err); err != nil {
			return err
		}
	}
	v.attached.listed = nil
	for _, r := range group {
		if r.try != nil && !r.cancelled.Load() {
			if err := r.try(v.attached); err != nil {
				return err
			}
		}
	}
	if v.probeDue() {
		v.probe()
	}
	return v.attached.check()
}

// write replaces this process's blocks of different keys, durably.
func (v *volume) write(writes []*request) error {
	a := v.attached
	if a.format < editedVersion && slices.ContainsFunc(writes, func(r *request) bool { return r.changes }) {
		if err := a.raiseFormat(editedVersion); err != nil {
			return err
		}
	}
	if len(a.own) > maxGroup { // Their reads were cancelled.
		clear(a.own)
	}
	for _, r := range writes {
		a.own[r.key] = r.block
	}
	files := len(writes)
	if a.onNFS {
		files *= 2 // Each block has a mark.
	}
	v.added.Add(int32(files))
	err := atOnce(writes, writers, func(r *request) error { return a.replaceMarked(nameOf(r.key), r.file) })
	syncErr := a.syncDir(dirOf(a.self)) // Also after an error: the other blocks of the group may be in place.
	if err != nil {
		return err
	}
	return syncErr
}

// atOnce calls do for one or more items, on this goroutine and a limited number of others.
func atOnce[T any](items []T, limit int, do func(T) error) error {
	var others errgroup.Group
	others.SetLimit(limit)
	for _, item := range items[1:] {
		others.Go(func() error { return do(item) })
	}
	return cmp.Or(do(items[0]), others.Wait())
}
