package state

import (
	"io"

	"paxon/machine/internal/shape"
	"paxon/tob"
)

// Drive opens an empty Durable machine, and returns a Machine that passes each command on as an ApplyAll.
// It is for tests without a replica. The marks are of no use to a replica.
func Drive(d Durable) (Machine, error) {
	mark, err := d.Open()
	return driven{d, len(mark) == 0}, err
}

type driven struct {
	machine Durable
	empty   shape.Intended // The database had no mark, so a replica may apply the whole history to it.
}

func (d driven) Apply(c Command) []byte {
	results, _ := DriveBatch(d.machine, c)
	return results[0]
}

func (d driven) Snapshot() (Image, error) { return d.machine.Snapshot() }

// Restore is followed by an ApplyAll and a Sync, as at a replica.
func (d driven) Restore(r io.Reader) error {
	if err := d.machine.Restore(r); err != nil {
		return err
	}
	DriveBatch(d.machine)
	return d.machine.Sync()
}

// DriveBatch gives an open machine some commands in one ApplyAll. It returns copies of the results, and the
// mark that the machine must store. The commands of a replica's batch have one instance and one version.
// As Drive, it is for tests without a replica.
func DriveBatch(d Durable, commands ...Command) (results [][]byte, mark []byte) {
	payload := BeginParcel(nil, 0)
	for _, c := range commands {
		payload = Entry{Command: c.Bytes}.Append(payload)
	}
	a := &Applier{}
	a.adopt(Head{Order: tob.Checkpoint{Next: 1}})
	b := &Batch{applier: a, parcel: openParcel(payload), own: true}
	a.config.Entering = func(uint32) {
		c := commands[len(a.outcomes)]
		a.last, b.time, b.version, b.term = c.At, c.Time, c.Version, c.Term
	}
	d.ApplyAll(b)
	if !b.marked {
		panic("ApplyAll did not call Batch.Mark: store the mark in one write with the effects")
	}
	for _, o := range a.outcomes {
		results = append(results, o.Value)
	}
	return results, a.mark()
}
