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
// WaryFormat adds the field Wary, AgreedFormat adds Agreed and Votes, and FloorFormat the last two fields.
const (
	Format       = 1
	EditedFormat = 2
	WaryFormat   = 3
	AgreedFormat = 4
	FloorFormat  = 5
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
	Agreed               Agreed
	Votes                Votes
	Floor                Floor
	Proposals            []Vote // For an open floor, if the variant has liars.
}

// Founding returns the head with which a new cluster begins at an instance. It has no clients, no cuts and no
// holder of a term. Positions, sessions, the time and the numbers of terms go on.
func (h Head) Founding(next register.Instance, firstVersion uint32) Head {
	h.Order, h.Wary.Cut, h.Wary.Askers, h.Votes = tob.Checkpoint{Next: next}, 0, nil, Votes{}
	h.Agreed.Term = Term{Number: h.Agreed.Term.Number}
	h.Agreed = h.Agreed.atLeast(firstVersion)
	return h
}

// Wary is the part of a head that only a Byzantine variant fills.
type Wary struct {
	Cut    register.Instance // The last one.
	Askers []process.ID      // These have asked for the next cut.
	Tables []Table           // In ascending order of their openers.
}

// agreedHead is a Head of AgreedFormat.
type agreedHead struct {
	Order                tob.Checkpoint
	Entries              uint64
	Last                 tob.Position
	Sum, Since           uint64
	Sessions             []Session
	Oldest, OldestResult uint64
	Wary                 Wary
	Agreed               Agreed
	Votes                Votes
}

// waryHead is a Head of WaryFormat.
type waryHead struct {
	Order                tob.Checkpoint
	Entries              uint64
	Last                 tob.Position
	Sum, Since           uint64
	Sessions             []Session
	Oldest, OldestResult uint64
	Wary                 Wary
}

// plainHead is a Head of the first two formats.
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
	c, err := wire.New(wire.Vmihailenco, plainHead{}, waryHead{}, agreedHead{}, Head{})
	if err != nil {
		panic(err)
	}
	return c
})

// format is the oldest format that holds the head.
func (h Head) format() byte {
	switch {
	case h.Floor != Floor{}:
		return FloorFormat
	case h.Agreed != Agreed{} || len(h.Votes.Versions) > 0 || len(h.Votes.Times) > 0:
		return AgreedFormat
	case h.Wary.Cut > 0 || len(h.Wary.Askers) > 0 || len(h.Wary.Tables) > 0:
		return WaryFormat
	case h.Order.Edited():
		return EditedFormat
	}
	return Format
}

// Encode returns the bytes of the head.
func (h Head) Encode() []byte {
	var v any
	switch h.format() {
	case FloorFormat:
		v = h
	case AgreedFormat:
		v = agreedHead{
			h.Order, h.Entries, h.Last, h.Sum, h.Since, h.Sessions, h.Oldest, h.OldestResult, h.Wary,
			h.Agreed, h.Votes,
		}
	case WaryFormat:
		v = waryHead{h.Order, h.Entries, h.Last, h.Sum, h.Since, h.Sessions, h.Oldest, h.OldestResult, h.Wary}
	default:
		v = plainHead{h.Order, h.Entries, h.Last, h.Sum, h.Since, h.Sessions, h.Oldest, h.OldestResult}
	}
	b, err := headCodec().Append([]byte{h.format()}, v)
	if err != nil {
		panic(err)
	}
	return b
}

// DecodeHead reads the bytes of a head or a mark.
func DecodeHead(b []byte) (Head, error) {
	if len(b) == 0 || b[0] < Format || b[0] > FloorFormat {
		return Head{}, fmt.Errorf(
			"its first byte is %#x: expected format %d to %d: use the build that wrote it",
			b[:min(1, len(b))], Format, FloorFormat)
	}
	v, err := headCodec().Decode(b[1:])
	h, shape := widen(v)
	switch {
	case err != nil:
	case h.Order.Next == 0:
		err = errors.New("it is at instance 0: expected at least 1")
	case h.format() != b[0] || shape != max(b[0], EditedFormat):
		err = fmt.Errorf("its fields are not those of format %d", b[0])
	case !h.Order.Sound():
		err = errors.New("its configurations are damaged: expected those of a broadcast")
	case slices.ContainsFunc(h.Wary.Tables, func(t Table) bool { return !t.sound() }):
		err = errors.New("its sessions are damaged: expected a public key for each")
	}
	return h, err
}

// widen returns a decoded value as a Head, and the last format with the fields of that value.
func widen(v any) (h Head, format byte) {
	switch v := v.(type) {
	case plainHead:
		h, _ = widen(waryHead{
			v.Order, v.Entries, v.Last, v.Sum, v.Since, v.Sessions, v.Oldest, v.OldestResult, Wary{},
		})
		return h, EditedFormat
	case waryHead:
		h, _ = widen(agreedHead{
			v.Order, v.Entries, v.Last, v.Sum, v.Since, v.Sessions, v.Oldest, v.OldestResult, v.Wary,
			Agreed{},
			Votes{},
		})
		return h, WaryFormat
	case agreedHead:
		return Head{
			v.Order, v.Entries, v.Last, v.Sum, v.Since, v.Sessions, v.Oldest, v.OldestResult, v.Wary,
			v.Agreed, v.Votes,
			Floor{},
			nil,
		}, AgreedFormat
	case Head:
		return v, FloorFormat
	}
	return Head{}, 0
}

// readImage is Files.ReadImage with the head decoded.
func readImage(f Files, b Base, read func(h Head, body io.Reader) error) error {
	return f.ReadImage(b, func(head []byte, body io.Reader) error {
		h, err := DecodeHead(head)
		if err != nil {
			return fmt.Errorf("machine: the head of the snapshot at instance %d: %w", b.Next, err)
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
