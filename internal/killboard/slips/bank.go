package slips

import (
	"encoding/gob"
	"fmt"
	"io"
	"maps"
	"strings"
	"time"

	"paxon/machine/state"
)

// Slip is a mistake of a Bank. The empty one is no mistake.
type Slip string

// The slips of ApplyAll and Open.
const (
	BatchUnread     Slip = "batch-unread"
	BatchOfOneTime  Slip = "batch-of-one-time"
	OpenWithoutLoad Slip = "open-without-cache"
	MarkAtSync      Slip = "mark-at-sync"
	NoEmptyMark     Slip = "no-mark-without-commands"
	RestoreInMemory Slip = "restore-only-in-cache"
)

// The slips of Snapshot and Restore. Each shows only while an account is frozen.
const (
	ImageLacksTable  Slip = "image-lacks-table"
	ImageSharesTable Slip = "image-shares-table"
	RestoreMerges    Slip = "restore-merges"
)

// Disk stands for a database.
type Disk struct {
	Balances map[string]int
	Frozen   map[string]bool
	Mark     []byte
}

// NewDisk returns an empty disk.
func NewDisk() *Disk { return &Disk{Balances: map[string]int{}, Frozen: map[string]bool{}} }

// Bank pays only what an account has, and nothing from a frozen account.
type Bank struct {
	Disk   *Disk
	slip   Slip
	frozen map[string]bool // A cache of Disk.Frozen.
	mark   []byte          // The last one.
}

// New returns a bank on a disk.
func New(d *Disk, s Slip) *Bank { return &Bank{Disk: d, slip: s, frozen: map[string]bool{}} }

// Open implements state.Durable.
func (m *Bank) Open() ([]byte, error) {
	if m.slip != OpenWithoutLoad {
		m.frozen = maps.Clone(m.Disk.Frozen)
	}
	m.mark = m.Disk.Mark
	return m.mark, nil
}

// Apply implements state.Machine.
func (m *Bank) Apply(c state.Command) []byte { return m.execute(m.Disk.Balances, c) }

// ApplyAll implements state.Durable.
func (m *Bank) ApplyAll(b *state.Batch) {
	write, commands := map[string]int{}, 0
	var first time.Time
	for ; b.Next(); commands++ {
		c := b.Command()
		if commands == 0 {
			first = c.Time
		}
		if m.slip == BatchOfOneTime {
			c.Time = first
		}
		b.Return(m.execute(write, c))
	}
	maps.Copy(m.Disk.Balances, write)
	m.mark = b.Mark()
	if m.slip != MarkAtSync && (m.slip != NoEmptyMark || commands > 0) {
		m.Disk.Mark = m.mark
	}
}

// execute adds the effect of a command on a balance to a write.
func (m *Bank) execute(write map[string]int, c state.Command) []byte {
	verb, name, _ := strings.Cut(string(c.Bytes), " ")
	balance, written := write[name]
	if !written || m.slip == BatchUnread {
		balance = m.Disk.Balances[name]
	}
	switch {
	case verb == "freeze":
		m.Disk.Frozen[name], m.frozen[name] = true, true
	case verb == "thaw":
		delete(m.Disk.Frozen, name)
		delete(m.frozen, name)
	case verb == "add":
		write[name] = balance + 1
	case verb == "pay" && balance > 0 && !m.frozen[name]:
		write[name] = balance - 1
		return fmt.Appendf(nil, "paid at %s as command %v, in version %d and term %d",
			c.Time.Format(time.StampMicro), c.At, c.Version, c.Term)
	}
	return fmt.Append(nil, balance)
}

// Sync implements state.Durable.
func (m *Bank) Sync() error {
	if m.slip == MarkAtSync {
		m.Disk.Mark = m.mark
	}
	return nil
}

// Snapshot implements state.Machine.
func (m *Bank) Snapshot() (state.Image, error) {
	copied := Disk{Balances: maps.Clone(m.Disk.Balances), Frozen: maps.Clone(m.Disk.Frozen)}
	switch m.slip {
	case ImageLacksTable:
		copied.Frozen = nil
	case ImageSharesTable:
		copied.Frozen = m.Disk.Frozen
	default:
	}
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(copied) }, nil
}

// Restore implements state.Machine.
func (m *Bank) Restore(r io.Reader) error {
	read := NewDisk()
	if m.slip == RestoreMerges {
		read.Frozen = m.Disk.Frozen
	}
	if err := gob.NewDecoder(r).Decode(read); err != nil {
		return err
	}
	m.Disk.Balances, m.frozen = read.Balances, maps.Clone(read.Frozen)
	if m.slip != RestoreInMemory {
		m.Disk.Frozen = read.Frozen
	}
	return nil
}
