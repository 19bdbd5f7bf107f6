package state

import (
	"errors"

	"github.com/zeebo/xxh3"

	"paxon/tob"
)

// Digester is a Machine that hashes its own state. Without this method, a digest is the hash of an image.
type Digester interface {
	// Digest returns a hash of the replicated state. Equal states must have equal digests in all builds with
	// the same version. The mark of a Durable machine is no part of that state. Commands wait meanwhile.
	Digest() uint64
}

// Digest is the hash of a state. The zero Digest stands for none.
type Digest struct {
	// At is the Position, with typedDigest added to its offset if the state was hashed in format 2 of the
	// helpers. Every build compares only digests with the same At, and so never those of different formats.
	At  tob.Position
	Sum uint64
}

const typedDigest = 1 << 31

// Position is that of the last entry before the digest, which is the last one of an instance.
func (d Digest) Position() tob.Position {
	d.At.Offset &^= typedDigest
	return d.At
}

// hashState hashes in format 1 if the machine has a buffer. Behind that, format 2 would not know that it is
// hashed, and would write what may differ between replicas: zones, and which memory is shared.
func (a *Applier) hashState() (Digest, error) {
	d, call := Digest{At: a.last}, a.newCall(!a.buffered)
	err := a.within(call, "Digest", &a.last, func() error {
		if m, ok := a.machine.(Digester); ok {
			d.Sum = m.Digest()
			return nil
		}
		image, err := a.machine.Snapshot()
		if err != nil {
			return err
		}
		hash := xxh3.New()
		err = image(hash)
		d.Sum = hash.Sum64()
		return err
	})
	if call == nil || !call.Typed || !call.UsedTyped.Load() {
		return d, err
	}
	if call.Buffered.Load() {
		a.buffered = true
		return a.hashState()
	}
	d.At.Offset |= typedDigest
	return d, err
}

// takeDigest hashes the state. A Snapshot that fails only leaves this digest out.
func (a *Applier) takeDigest() error {
	d, err := a.hashState()
	if _, panicked := errors.AsType[*PanicError](err); panicked {
		return err
	}
	if err == nil {
		a.digest = d
	}
	if a.config.Digested != nil {
		a.config.Digested(err)
	}
	return nil
}
