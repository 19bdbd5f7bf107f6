package image

import (
	"cmp"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"net"
	"slices"

	"github.com/cockroachdb/pebble/v2/vfs"

	"paxon/machine/state"
)

// All returns the images, in ascending order of Next. It never waits for I/O.
func (s *Store) All() []state.Base {
	s.mu.Lock()
	defer s.mu.Unlock()
	all := make([]state.Base, len(s.images))
	for i, f := range s.images {
		all[i] = f.base
	}
	slices.SortFunc(all, func(a, b state.Base) int { return cmp.Compare(a.Next, b.Next) })
	return all
}

// Prove reads a whole image, and returns its proof. The error matches state.ErrDamaged if the image is
// missing, or is damaged and now set aside.
func (s *Store) Prove(b state.Base) (proof state.Proof, err error) {
	err = s.use(b, func(f vfs.File) (err error) {
		proof, err = s.prove(f, b)
		return err
	})
	return proof, err
}

// prove checks and hashes all blocks of a file.
func (s *Store) prove(f io.ReaderAt, b state.Base) (state.Proof, error) {
	hash := sha256.New()
	from := io.TeeReader(readerUntil{s.open, io.NewSectionReader(f, 0, b.Size)}, hash)
	at, err := readPreamble(from)
	for blocks := (blockReader{from: from, at: at, end: endOf(b)}); err == nil && !blocks.ended; {
		err = blocks.next()
	}
	return state.Proof{Image: b, Digest: string(hash.Sum(nil))}, err
}

// FetchProven is Fetch from a peer that may lie. The store keeps the image only if it has the digest of the
// proof. Before that check, no byte of it is interpreted. The context bounds a peer that is slow.
func (s *Store) FetchProven(ctx context.Context, conn net.Conn, proof state.Proof) error {
	return s.fetch(ctx, conn, proof.Image, func(f io.ReaderAt) error {
		came, err := s.prove(f, proof.Image)
		if err == nil && came != proof {
			err = fmt.Errorf("%w: its SHA-256 is %x, expected %x: the peer lies",
				state.ErrDamaged, came.Digest, proof.Digest)
		}
		return err
	})
}

// Abandon drops the rest of a failed fetch. The blocks of a liar would otherwise spoil the next one.
func (s *Store) Abandon() { s.dropPartial(func(state.Base) bool { return true }) }
