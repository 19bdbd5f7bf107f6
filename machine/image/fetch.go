package image

import (
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"

	"paxon/internal/wait"
	"paxon/machine/state"
)

// ErrGone matches the error of a Fetch whose peer does not have the image.
var ErrGone = wait.Outcome("the peer does not have the snapshot any more: ask for another one")

// partial is an image that is being fetched.
type partial struct {
	*temp
	base state.Base
	at   position // The end of the file. All blocks before it are checked.
}

// Fetch copies an image from a peer that calls Serve. It returns nil once the image is whole, checked and
// durable. An image that the store has already is only checked. The caller closes conn.
//
// Fetches run one at a time. After a failure the next Fetch resumes if it has the same base, from any peer.
func (s *Store) Fetch(ctx context.Context, conn net.Conn, b state.Base) error {
	return s.fetch(ctx, conn, b, nil)
}

// fetch is Fetch with one more check of the whole file. Check may be nil.
func (s *Store) fetch(ctx context.Context, conn net.Conn, b state.Base, check func(io.ReaderAt) error) error {
	if b.Size <= preambleBytes {
		return fmt.Errorf("snapshot: fetching %v: expected the base of a snapshot", b)
	}
	err := s.transfer(ctx, conn, func(ctx context.Context) error {
		var p *partial
		select {
		case p = <-s.partial:
		case <-ctx.Done():
			return ctx.Err()
		}
		defer func() {
			s.partial <- p
			s.dropPartial(func(state.Base) bool { return s.open.Err() != nil }) // Close could not.
		}()
		err := s.ReadImage(b, func(_ []byte, body io.Reader) error {
			_, err := io.Copy(io.Discard, readerUntil{ctx, body})
			return err
		})
		if errors.Is(err, state.ErrDamaged) {
			p = s.resume(p, b)
			err = p.complete(line{conn, s.options.Silence, &s.fetched}, check)
		}
		return err
	})
	return explain(fmt.Sprintf("fetching %v", b), err)
}

// Fetched returns how many bytes all calls of Fetch have received so far. It never waits.
func (s *Store) Fetched() int64 { return s.fetched.Load() }

// Resumable returns how many bytes of a failed Fetch the next one can go on from. It is 0 while one runs.
func (s *Store) Resumable() (bytes int64) {
	select {
	case p := <-s.partial:
		if p != nil && p.file != nil {
			bytes = p.size
		}
		s.partial <- p
	default:
	}
	return bytes
}

// resume returns p if that is an open part of b. Otherwise it begins a file in the place of p.
func (s *Store) resume(p *partial, b state.Base) *partial {
	if p != nil {
		if p.base == b && p.file != nil {
			return p
		}
		p.discard()
	}
	start := preamble(formatVersion)
	p = &partial{temp: s.newTemp(), base: b, at: position{}.behind(start)}
	_, _ = p.Write(start) // The error stays.
	return p
}

// dropPartial discards an unfinished fetch if it is unwanted, and no Fetch runs.
func (s *Store) dropPartial(unwanted func(state.Base) bool) {
	select {
	case p := <-s.partial:
		if p != nil && unwanted(p.base) {
			p.discard()
		}
		s.partial <- p
	default:
	}
}

// complete receives the rest of the image, and adds it to the store. The file stays open only if another
// connection may help.
func (p *partial) complete(l line, check func(io.ReaderAt) error) error {
	err := p.receive(l)
	if err != nil && p.err == nil && !errors.Is(err, state.ErrDamaged) {
		return err
	}
	defer p.discard()
	if err == nil && check != nil {
		err = check(p.file)
	}
	if err != nil {
		return err
	}
	d, err := p.store.decode(p.file, endOf(p.base))
	if err != nil {
		return err
	}
	if d.next != p.base.Next {
		return position{}.damaged("the instance %d, expected %d", d.next, p.base.Next)
	}
	return p.store.add(p.temp, p.base)
}

// receive sends FETCH, and writes the CHUNKs to the file.
func (p *partial) receive(l line) error {
	if err := binary.Write(l, binary.BigEndian, request{tagFetch, p.base, p.at.offset}); err != nil {
		return err
	}
	for blocks := (blockReader{from: l, at: p.at, end: endOf(p.base)}); !blocks.ended; p.at = blocks.at {
		var tag [1]byte
		switch _, err := io.ReadFull(l, tag[:]); {
		case err != nil:
			return err
		case tag[0] == tagGone:
			return ErrGone
		case tag[0] != tagChunk:
			return fmt.Errorf("the message %q, expected a CHUNK: run the same build everywhere", tag[0])
		}
		if err := blocks.next(); err != nil {
			return err
		}
		if _, err := p.Write(blocks.block); err != nil {
			return err
		}
	}
	return nil
}
