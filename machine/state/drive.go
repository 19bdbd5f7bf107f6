package state

import (
	"io"

	"paxon/tob"
)

// Drive opens an empty Durable machine, and returns a Machine that passes each command on as an ApplyAll.
// It is for tests without a replica. The marks are of no use for a restart.
func Drive(d Durable) (Machine, error) {
	_, err := d.Open()
	return driven{d}, err
}

type driven struct{ machine Durable }

func (d driven) Apply(c Command) []byte {
	e := Entry{Command: c.Bytes}
	if c.Term > 0 {
		e = InTerm(c.Term, c.Bytes)
	}
	return d.applyAll(c, e.Append(BeginParcel(nil, 0)))[0].Value
}

func (d driven) Snapshot() (Image, error) { return d.machine.Snapshot() }

// Restore is followed by an ApplyAll and a Sync, as at a replica.
func (d driven) Restore(r io.Reader) error {
	if err := d.machine.Restore(r); err != nil {
		return err
	}
	d.applyAll(Command{}, nil)
	return d.machine.Sync()
}

// applyAll applies a parcel in the place, the time, the version and the term of a command.
func (d driven) applyAll(c Command, payload []byte) []Outcome {
	a := &Applier{}
	a.adopt(Head{Order: tob.Checkpoint{Next: 1}})
	a.agreed.Since, a.agreed.Term.Number = 1, c.Term
	b := &Batch{
		applier: a, parcel: openParcel(payload), own: true, next: c.At, version: c.Version, time: c.Time,
	}
	if d.machine.ApplyAll(b); !b.marked {
		panic("ApplyAll did not call Batch.Mark: store the mark in one write with the effects")
	}
	return a.outcomes
}
