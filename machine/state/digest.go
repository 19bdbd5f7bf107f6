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
	At  tob.Position // Of the last entry before it, which is the last one of an instance.
	Sum uint64
}

// takeDigest hashes the state. A Snapshot that fails only leaves this digest out.
func (a *Applier) takeDigest() error {
	d := Digest{At: a.last}
	err := guarded("Digest", &a.last, func() error {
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
