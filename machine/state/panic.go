package state

import (
	"bytes"
	"errors"

	"paxon/register"
	"paxon/tob"
)

// explain adds the current command to the error of a machine that has panicked on it.
func (b *Batch) explain(err error) {
	if e, panicked := errors.AsType[*PanicError](err); panicked && b.open {
		e.Command = b.Command()
		e.Command.Bytes = bytes.Clone(e.Command.Bytes)
	}
}

// Reread takes the bytes of the command of a panic from another copy of its batch. The machine may have
// changed them before it has panicked.
func (a *Applier) Reread(e *PanicError, batch register.Value) {
	if len(e.Command.Bytes) == 0 {
		return
	}
	b := Batch{applier: &Applier{config: Config{Plain: a.config.Plain}}, messages: tob.Scan(batch)}
	for range e.At.Offset + 1 {
		b.nextEntry()
	}
	entry := b.parcel.command() // A grant may precede the command.
	copy(e.Command.Bytes, entry[max(len(entry)-len(e.Command.Bytes), 0):])
}
