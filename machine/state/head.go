package state

import (
	"errors"
	"fmt"
	"io"
	"sync"

	"paxon/tob"
	"paxon/wire"
)

// Format is the version of heads and marks, and their first byte. A Head in the encoding of package wire
// follows. EditedFormat differs only in that Order carries configurations, which earlier builds would miss.
const (
	Format       = 1
	EditedFormat = 2
)

// Head is all that a replica keeps beside the machine, as of the instance Order.Next.
type Head struct {
	Order   tob.Checkpoint
	Entries uint64       // How many are applied.
	Last    tob.Position // Of the last one.
	Sum     uint64       // A hash over the positions and results of all commands.
	// Sessions are those with a Used above Since, in that order. Since is 0 except in a mark.
	Since    uint64
	Sessions []Session
	// Sessions with a Used below Oldest are evicted. Below OldestResult, their results are dropped.
	Oldest, OldestResult uint64
}

//nolint:gochecknoglobals // A constant that Go cannot declare as one.
var headCodec = sync.OnceValue(func() *wire.Codec {
	c, err := wire.New(wire.Vmihailenco, Head{})
	if err != nil {
		panic(err)
	}
	return c
})

// Encode returns the bytes of the head.
func (h Head) Encode() []byte {
	format := byte(Format)
	if h.Order.Edited() {
		format = EditedFormat
	}
	b, err := headCodec().Append([]byte{format}, h)
	if err != nil {
		panic(err)
	}
	return b
}

// DecodeHead reads the bytes of a head or a mark.
func DecodeHead(b []byte) (Head, error) {
	if len(b) == 0 || b[0] != Format && b[0] != EditedFormat {
		return Head{}, fmt.Errorf(
			"its first byte is %#x: expected format %d or %d: use the build that wrote it",
			b[:min(1, len(b))], Format, EditedFormat)
	}
	v, err := headCodec().Decode(b[1:])
	h, _ := v.(Head)
	switch {
	case err != nil:
	case h.Order.Next == 0:
		err = errors.New("it is at instance 0: expected at least 1")
	case h.Order.Edited() != (b[0] == EditedFormat) || !h.Order.Sound():
		err = errors.New("its configurations are damaged: expected those of a broadcast, in format 2 only")
	}
	return h, err
}

// readImage is Files.ReadImage with the head decoded.
func readImage(f Files, b Base, read func(h Head, body io.Reader) error) error {
	return f.ReadImage(b, func(head []byte, body io.Reader) error {
		h, err := DecodeHead(head)
		if err != nil {
			return fmt.Errorf("machine: the head of the image at instance %d: %w", b.Next, err)
		}
		return read(h, body)
	})
}

// CheckpointOf reads the checkpoint of an image, for tob.TOB.Install.
func CheckpointOf(f Files, b Base) (c tob.Checkpoint, err error) {
	err = readImage(f, b, func(h Head, _ io.Reader) error {
		c = h.Order
		return nil
	})
	return c, err
}
