package rig

import (
	"fmt"
	"io"
	"strings"

	"paxon/machine/state"
	"paxon/process"
)

// Ledger is the state of the machine: its commands, each with a blank behind it. Commands are unique words.
type Ledger string

// stain follows a command at which a machine has deviated.
const stain = "!"

// Len is the number of commands.
func (l Ledger) Len() int { return strings.Count(string(l), " ") }

// Stained reports whether the state comes from a machine that has deviated.
func (l Ledger) Stained() bool { return strings.Contains(string(l), stain) }

// result is that of the n-th command. Lengths vary, so that limits drop some results.
func result(n int) string { return fmt.Sprint(n) + strings.Repeat(".", n%4) }

// machine keeps a Ledger in memory.
type machine struct {
	replica *Replica
	ledger  Ledger
	// memory holds the ledger with room to grow. So successive ledgers share their bytes, and the judge can
	// keep that of each instance.
	memory process.Derived[*strings.Builder]
}

// record appends a command to the ledger.
func (m *machine) record(command string) {
	if m.memory.Value == nil || m.memory.Value.String() != string(m.ledger) { // It was restored or opened.
		m.memory.Value = &strings.Builder{}
		m.memory.Value.WriteString(string(m.ledger))
	}
	m.memory.Value.WriteString(command + " ")
	m.ledger = Ledger(m.memory.Value.String())
}

func (m *machine) Apply(c state.Command) []byte {
	r, command, flaw := m.replica, string(c.Bytes), ""
	if r.config.Deviates != nil && !m.ledger.Stained() && r.config.Deviates(r.Self(), m.ledger.Len()+1) {
		flaw = stain
	}
	m.record(command + flaw)
	number := m.ledger.Len()
	r.note(Executes{command, c.At, number, flaw != ""})
	r.gets(c)
	return []byte(result(number) + flaw)
}

func (m *machine) Snapshot() (state.Image, error) {
	fixed := m.ledger
	return func(w io.Writer) error {
		_, err := io.WriteString(w, string(fixed))
		return err
	}, nil
}

func (m *machine) Restore(r io.Reader) error {
	b, err := io.ReadAll(r)
	m.ledger = Ledger(b)
	return err
}

// Data is the content of a Durable machine's own disk.
type Data struct {
	Ledger Ledger
	Mark   string
}

// HalfRestored is the Ledger on that disk during a Restore.
const HalfRestored = "half-restored "

// durable keeps the Ledger on a disk as well.
type durable struct{ *machine }

func (d durable) Open() ([]byte, error) {
	data := d.replica.files.cached
	if d.ledger = data.Ledger; data.Mark == "" {
		return nil, nil
	}
	return []byte(data.Mark), nil
}

func (d durable) ApplyAll(b *state.Batch) {
	for b.Next() {
		b.Return(d.Apply(b.Command()))
	}
	d.replica.parts.Write(Data{d.ledger, string(b.Mark())})
}

// Restore takes two writes, and leaves the old mark in place.
func (d durable) Restore(r io.Reader) error {
	mark := d.replica.files.cached.Mark
	d.replica.parts.Write(Data{HalfRestored, mark})
	err := d.machine.Restore(r)
	d.replica.parts.Write(Data{d.ledger, mark})
	return err
}

func (d durable) Sync() error {
	d.replica.files.flush()
	return nil
}
