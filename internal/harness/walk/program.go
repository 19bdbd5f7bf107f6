package walk

import (
	"bytes"
	"context"

	"paxon/node"
	"paxon/node/storage"
	"paxon/register"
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
	Node() *node.Node // It is nil for Registers.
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

// keyed is a program of the store. Its clients need not share the list, where each conflict would send the
// bytes of a write again.
type keyed interface {
	// set stores a value under a key that no other client uses.
	set(ctx context.Context, client string, value []byte) error
}

// core is what a node.Node and node.Registers share.
type core interface {
	Err() error
	Founding() error
	Init() error
}

func coreOf(p program) core {
	if a, is := p.(acceptor); is {
		return a.Registers
	}
	return p.Node()
}

// writer is the type of program.write.
type writer func(ctx context.Context, payload []byte) (tob.Position, error)

// concurrentWrite returns a write of a program that is safe for concurrent use.
func concurrentWrite(p program) writer {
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
	gap      register.Instance // That of its restore.
	// cold has the keys of a backup of registers, as registerSite has them.
	cold map[string]string
}

func (s *saved) reader() *bytes.Reader { return bytes.NewReader(s.file.Bytes()) }

// padded is the payload of a value, which spaces fill up to a size.
func padded(value string, size int) []byte {
	return append([]byte(value), bytes.Repeat([]byte(" "), max(size-len(value), 0))...)
}

// valueOf is a payload without the spaces that fill it up.
func valueOf(payload []byte) string {
	value, _, _ := bytes.Cut(payload, []byte(" "))
	return string(value)
}

// small makes the storage cheap to open and to fsync in memory.
func small(o *storage.Options) {
	o.SegmentBytes, o.MemTableBytes = 32<<10, 64<<10
}
