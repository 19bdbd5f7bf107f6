package walk

import (
	"bytes"
	"context"

	"paxon/node"
	"paxon/node/storage"
	"paxon/tob"
)

// subject makes the processes of a Subject.
type subject interface {
	open(c node.Config) (program, error)
	// restore prepares the directory of a founder or a newcomer of a restored cluster, as the manual says.
	restore(ctx context.Context, c node.Config, b *saved) error
	// salvage takes a backup from the directory of a stopped process.
	salvage(ctx context.Context, s *node.Survivor) (*saved, error)
}

// program is one start of a process.
type program interface {
	Node() *node.Node
	Close() error
	// write adds the value of a payload to the order.
	write(ctx context.Context, payload []byte) (tob.Position, error)
	// read returns the order, with all that was acknowledged before the last write at this process.
	read(ctx context.Context) (view, error)
	backup(ctx context.Context) (*saved, error)
	truncate(ctx context.Context) error
	// hasState reports whether the process can apply commands without an image of another one.
	hasState(ctx context.Context) bool
}

// concurrentWrite returns a write of a program that is safe for concurrent use.
func concurrentWrite(p program) func(context.Context, []byte) (tob.Position, error) {
	if b, plain := p.(*broadcaster); plain {
		return b.node.Broadcast // The named client sends one message at a time.
	}
	return p.write
}

// saved is a backup.
type saved struct {
	file    bytes.Buffer
	cluster string // The name of a cluster that continues it.
	content view
	// restores are those of a history.
	restores tob.Restores
}

func (s *saved) reader() *bytes.Reader { return bytes.NewReader(s.file.Bytes()) }

// valueOf is a payload without the spaces that fill it up.
func valueOf(payload []byte) string {
	value, _, _ := bytes.Cut(payload, []byte(" "))
	return string(value)
}

// small makes the storage cheap to open and to fsync in memory.
func small(o *storage.Options) {
	o.SegmentBytes, o.MemTableBytes = 32<<10, 64<<10
}
