package gauge

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sync/errgroup"

	"paxon/node/storage"
)

// LogBytes is the size of a Log.
const LogBytes = 16 << 20

// Log is a file that is overwritten round and round.
type Log struct{ vfs.File }

// NewLog creates a file whose blocks are all allocated.
func NewLog(path string) (Log, error) {
	if err := storage.Fill(vfs.Default, path, LogBytes); err != nil {
		return Log{}, err
	}
	file, err := vfs.Default.OpenReadWrite(path, vfs.WriteCategoryUnspecified)
	return Log{file}, err
}

// Put writes at next, or at the beginning if the file ends before the bytes do. It moves next on.
func (l Log) Put(b []byte, next *int64) error {
	if *next+int64(len(b)) > LogBytes {
		*next = 0
	}
	n, err := l.WriteAt(b, *next)
	*next += int64(n)
	return err
}

// Force is Put and an fdatasync.
func (l Log) Force(b []byte, next *int64) error {
	if err := l.Put(b, next); err != nil {
		return err
	}
	return l.SyncData()
}

// Logs are those of processes that share a disk.
type Logs []Log

// NewLogs creates n logs in dir, which must have no files of their names yet.
func NewLogs(dir string, n int) (Logs, error) {
	var all Logs
	for i := range n {
		l, err := NewLog(filepath.Join(dir, fmt.Sprintf("limits-log%d", i+1)))
		if err != nil {
			return nil, errors.Join(err, all.Close())
		}
		all = append(all, l)
	}
	return all, nil
}

// Close closes all logs.
func (all Logs) Close() (err error) {
	for _, l := range all {
		err = errors.Join(err, l.Close())
	}
	return err
}

// Bandwidth forces a block again and again into all logs side by side, for a time. It returns the mean bytes
// a second of one log.
func (all Logs) Bandwidth(ctx context.Context, block []byte, d time.Duration) (float64, error) {
	group, ctx := errgroup.WithContext(ctx)
	each := make([]float64, len(all))
	for i, l := range all {
		group.Go(func() (err error) {
			var next int64
			each[i], err = PerSecond(ctx, d, func() (int, error) { return len(block), l.Force(block, &next) })
			return err
		})
	}
	if err := group.Wait(); err != nil {
		return 0, err
	}
	sum := 0.0
	for _, b := range each {
		sum += b
	}
	return sum / float64(len(all)), nil
}

// PerSecond repeats an operation for a time, at least once, and returns how many bytes a second it moved. The
// error is that of the operation, or the cause of ctx.
func PerSecond(ctx context.Context, d time.Duration, once func() (int, error)) (float64, error) {
	begun, moved := time.Now(), 0
	for {
		n, err := once()
		if err == nil && ctx.Err() != nil {
			err = context.Cause(ctx)
		}
		if err != nil {
			return 0, err
		}
		moved += n
		if took := time.Since(begun); took >= d {
			return float64(moved) / took.Seconds(), nil
		}
	}
}
