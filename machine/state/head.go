package state

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"sync"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
	"paxon/wire"
)

// Format is the version of heads and marks, and their first byte. A Head in the encoding of package wire
// follows. EditedFormat differs only in that Order carries configurations, which earlier builds would miss.
// Only WaryFormat has the field Wary.
const (
	Format       = 1
	EditedFormat = 2
	WaryFormat   = 3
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
	Wary                 Wary
}

// Wary is the part of a head that only a Byzantine variant fills.
type Wary struct {
	Cut    register.Instance // The last one.
	Askers []process.ID      // These have asked for the next cut.
	Tables []Table           // In ascending order of their openers.
}

// plainHead is a Head without its last field.
type plainHead struct {
	Order                tob.Checkpoint
	Entries              uint64
	Last                 tob.Position
	Sum, Since           uint64
	Sessions             []Session
	Oldest, OldestResult uint64
}

//nolint:gochecknoglobals // A constant that Go cannot declare as one.
var headCodec = sync.OnceValue(func() *wire.Codec {
	c, err := wire.New(wire.Vmihailenco, plainHead{}, Head{})
	if err != nil {
		panic(err)
	}
	return c
})

// format is the oldest format that holds the head.
func (h Head) format() byte {
	switch {
	case h.Wary.Cut > 0 || len(h.Wary.Askers) > 0 || len(h.Wary.Tables) > 0:
		return WaryFormat
	case h.Order.Edited():
		return EditedFormat
	}
	return Format
}

// Encode returns the bytes of the head.
func (h Head) Encode() []byte {
	var v any = plainHead{h.Order, h.Entries, h.Last, h.Sum, h.Since, h.Sessions, h.Oldest, h.OldestResult}
	if h.format() == WaryFormat {
		v = h
	}
	b, err := headCodec().Append([]byte{h.format()}, v)
	if err != nil {
		panic(err)
	}
	return b
}

// DecodeHead reads the bytes of a head or a mark.
func DecodeHead(b []byte) (Head, error) {
	if len(b) == 0 || b[0] < Format || b[0] > WaryFormat {
		return Head{}, fmt.Errorf(
			"its first byte is %#x: expected format %d to %d: use the build that wrote it",
			b[:min(1, len(b))], Format, WaryFormat)
	}
	v, err := headCodec().Decode(b[1:])
	h, whole := v.(Head)
	if p, ok := v.(plainHead); ok {
		h = Head{p.Order, p.Entries, p.Last, p.Sum, p.Since, p.Sessions, p.Oldest, p.OldestResult, Wary{}}
	}
	switch {
	case err != nil:
	case h.Order.Next == 0:
		err = errors.New("it is at instance 0: expected at least 1")
	case h.format() != b[0] || whole != (b[0] == WaryFormat):
		err = fmt.Errorf("its fields are not those of format %d", b[0])
	case !h.Order.Sound():
		err = errors.New("its configurations are damaged: expected those of a broadcast")
	case slices.ContainsFunc(h.Wary.Tables, func(t Table) bool { return !t.sound() }):
		err = errors.New("its sessions are damaged: expected a public key for each")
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
