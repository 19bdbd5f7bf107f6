package torture

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"paxon/client"
	"paxon/internal/durable"
	"paxon/process"
	"paxon/register"
)

const (
	pipes = 256  // A disk hangs at the write of any of so many next blocks.
	stuck = 0.25 // After so many seconds, an operation counts as a hang.
)

// breakDisks breaks some shared disks for one process, for its leader, or for all. One such fault lasts at a
// time. It spares a disk, because a process does not start without any.
func (r *round) breakDisks(ctx, faulty context.Context, m *member, f fault) (err error) {
	if !r.breaking.TryLock() {
		return nil
	}
	defer r.breaking.Unlock()
	random, before, all := rand.New(rand.NewPCG(f.random, 0)), m.status(r.Patience), len(r.Disks(m.id))
	broken, scope := random.Perm(all)[:min(all-1, 1+random.IntN(all))], random.IntN(4)
	if scope > 0 && before.Leader != 0 {
		m = r.members[before.Leader-1]
	}
	victims := []*member{m}
	if scope == 1 {
		victims = r.serving()
	}
	var mends []func() error
	defer func() { err = errors.Join(err, mendAll(mends)) }()
	for _, v := range victims {
		for _, d := range broken {
			switch mend, failed := breakDisk(f.kind, r.Disks(v.id)[d], v.id, before.NextBatch); {
			case failed == nil:
				mends = append(mends, mend)
			case !errors.Is(failed, fs.ErrNotExist): // A newcomer has no folder yet.
				return failed
			}
		}
	}
	ends, felt := time.Now().Add(f.lasts), false
	return r.persist(ctx, faulty, "that it gives up the lead (TT12 Yields)", func() (string, error) {
		s := m.status(r.Patience)
		lost := lostDisks(s, broken, f.kind)
		if lost > 0 && !felt {
			felt = true
			r.count(f.kind)
		}
		switch {
		case s.Leader == m.id && all-lost < process.Majority(all) && len(victims) < r.Processes:
			return fmt.Sprintf("%v led, although %d of its %d disks had %s", m.id, lost, all, f.kind), nil
		case faulty.Err() == nil && time.Now().Before(ends):
			return "the fault went on", nil
		}
		return "", nil
	})
}

// lostDisks counts those of the broken disks whose fault shows in a status.
func lostDisks(s client.Status, broken []int, k Kind) (lost int) {
	var shown struct {
		Disks []struct {
			Failure string
			Busy    float64
		}
	}
	_ = json.Unmarshal(s.Raw, &shown) // A process that does not answer shows no disks.
	for i, d := range shown.Disks {
		if slices.Contains(broken, i) && (d.Failure != "" || k == DiskHang && d.Busy > stuck) {
			lost++
		}
	}
	return lost
}

// breakDisk breaks the disk that a process reaches by a link. The other processes still read its blocks.
func breakDisk(k Kind, link string, p process.ID, next register.Instance) (mend func() error, err error) {
	own := filepath.Join(link, p.String())
	switch k {
	case DiskGone:
		return func() error { return os.Rename(link+".gone", link) }, os.Rename(link, link+".gone")
	case DiskFull:
		return func() error { return os.Chmod(own, 0o700) }, os.Chmod(own, 0o500)
	default:
		return hang(own, next)
	}
}

// hang makes the temporary files of the next blocks a named pipe that is full. Once that is drained, the
// write ends, its fsync fails, and the process tries again.
func hang(dir string, next register.Instance) (mend func() error, err error) {
	pipe := filepath.Join(dir, "pipe")
	made := syscall.Mkfifo(pipe, 0o600)
	writer, err := syscall.Open(pipe, syscall.O_RDWR|syscall.O_NONBLOCK|syscall.O_CLOEXEC, 0)
	if err != nil {
		return nil, &fs.PathError{Op: "mkfifo", Path: pipe, Err: cmp.Or(made, err)}
	}
	reader, err := os.Open(pipe)
	_, filled := syscall.Write(writer, make([]byte, 1<<20)) // It takes as much as fits.
	if err := errors.Join(err, filled, syscall.Close(writer)); err != nil {
		return nil, err
	}
	names := []string{pipe}
	for key := next; key < next+pipes; key++ {
		// The name is taken while the process writes that block.
		if name := fmt.Sprintf("%s/%d%s", dir, key, durable.TempSuffix); os.Link(pipe, name) == nil {
			names = append(names, name)
		}
	}
	return func() (err error) {
		for _, name := range names {
			err = errors.Join(err, os.RemoveAll(name))
		}
		_, drained := io.Copy(io.Discard, reader)
		return errors.Join(err, drained, reader.Close())
	}, nil
}
