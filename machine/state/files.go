package state

import (
	"errors"
	"fmt"
	"io"

	"paxon/register"
)

// Base names an image. The zero Base stands for none.
type Base struct {
	Next register.Instance // The first instance that is not in the image.
	Size int64             // In bytes.
	Sum  uint64            // A checksum of the content.
}

func (b Base) String() string { return fmt.Sprintf("L%d,%d bytes", b.Next, b.Size) }

// Proof names an image so that no liar can make another one with the same name.
type Proof struct {
	Image  Base
	Digest string // The SHA-256 of all its bytes.
}

func (p Proof) String() string { return fmt.Sprintf("L%d=%.4x", p.Image.Next, p.Digest) }

// ErrDamaged matches the errors of files that are missing or fail their checksum.
var ErrDamaged = errors.New("the file is damaged")

// Verify reads a whole image. The error is that of Files.ReadImage.
func Verify(f Files, b Base) error {
	return f.ReadImage(b, func(_ []byte, body io.Reader) error {
		_, err := io.Copy(io.Discard, body)
		return err
	})
}

// Files is the stable storage of an Applier. Each change is atomic, and durable when its call returns.
// Package machine/image has the real one.
type Files interface {
	// Newest returns the image with the highest Next.
	Newest() Base
	// WriteImage stores an image: a head, and the bytes that body writes. It replaces one of the same Next.
	WriteImage(next register.Instance, head []byte, body func(io.Writer) error) (Base, error)
	// ReadImage calls read with an image. Body yields no unchecked byte. Newest does not return a damaged
	// image again. The error is then ErrDamaged, whatever read returns. A body with the method
	// Left() int64 tells how many of its bytes are unread.
	ReadImage(b Base, read func(head []byte, body io.Reader) error) error
	// Head returns the head of a Durable machine, nil if there is none.
	Head() ([]byte, error)
	// SetHead replaces that head.
	SetHead(head []byte) error
}
