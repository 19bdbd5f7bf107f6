package state

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"paxon/machine/internal/whole"
	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Config describes the Applier of one incarnation.
type Config struct {
	Process     process.ID
	Incarnation process.Incarnation
	Limits      Limits
	// Order and Preordered describe the broadcast: see tob.NewClients.
	Order      tob.Limits
	Preordered bool
	// FromBackup says that the cluster has begun on an image. An empty machine is then no valid state.
	FromBackup bool
	// Askers is how many processes make a cut: one more than may lie. With 0 there are no cuts.
	Askers int
	// Entering is called with the offset of each command, before the machine gets it. It may be nil.
	Entering func(offset uint32)
	// Plain says that each message is one command, and no parcel. There are no sessions, cuts or outcomes.
	Plain bool
	// Table is that of the broadcast at some instance, or zero. The Applier adopts it there. A restored
	// history does not tell the table that its cluster began with.
	Table tob.Checkpoint
	// Version is the highest version that the machine knows.
	Version uint32
	// FirstVersion is in force in an empty machine. Unless it is 0, the cluster needs no first rise.
	FirstVersion uint32
	// Digests decides whether the Applier follows a request for a digest. Nil is for never.
	Digests func() bool
	// Digested hears why a digest has failed, or nil after a success. It may be nil.
	Digested func(err error)
	// Typed decides whether machine.StructImage and machine.MapImage may write their format 2. If it is nil,
	// they decide as outside a replica.
	Typed func() bool
	// Imaged hears that the machine has used these helpers or their restores, and whether with format 2. It
	// may be called on any goroutine. It must be set if Typed is.
	Imaged func(typed bool)
	// First is the first instance of the history, or 0. Recover changes no file for a state below it.
	First register.Instance
	// Restores say where a whole history begins, and give its commands the positions that they had before.
	Restores tob.Restores
	// Owner names the replica in each mark and each OwnSnapshot, unless it is empty.
	Owner string
	// Build names the program in each OwnSnapshot, unless it is empty. See Progress.Proven.
	Build string
	// CheckOwner gets the Owner in the mark of a Durable machine, and whether a head is stored. Its error
	// ends Recover before any change. It may be nil.
	CheckOwner func(owner string, hasHead bool) error
}

// Applier drives a machine. Its methods must not be called concurrently. After an error other than
// ErrDamaged, the process must stop. An error of Snapshot or of its save changes nothing.
type Applier struct {
	config  Config
	machine Machine
	files   Files

	order    *tob.Clients // Nil while the machine has no valid state.
	sessions tables
	cuts     cuts
	entries  uint64
	last     tob.Position
	sum      uint64
	agreed   Agreed
	votes    Votes
	digest   Digest
	buffered bool // The machine puts a writer of its own between an image of format 2 and the digest.

	floor     Floor
	proposals []Vote

	bytes     int64 // Of all batches that this incarnation has applied.
	synced    synced
	markBytes int
	missing   string
	proof     proof
	blank     bool // The machine is empty, and only Config.FromBackup keeps it from applying the history.

	batch    Batch
	sums     []uint32 // After each entry of the last batch, until a Trail takes them.
	outcomes []Outcome
	holders  map[uint64]int // By the hash of a long result: the last of the outcomes that has it.
}

// InstanceBytes is counted for each instance beside its batch: about the size of its row in the history.
const InstanceBytes = 64

// Recover makes an Applier with the newest state that the files or a Durable machine have. If there is no
// valid one, Next is 0 until a Restore. The files and the machine then stay as they are, so that a later
// start can continue the state that this one has missed.
func Recover(c Config, m Machine, f Files) (*Applier, error) {
	a := &Applier{config: c, machine: m, files: f}
	empty, err := a.openDurable()
	if err != nil {
		return nil, err
	}
	_, durable := m.(Durable)
	truncated := c.First > c.Restores.Start()
	// A Restore that meets damage leaves no state. It must not cost a database, or the replay of a history.
	for b := f.Newest(); b.Next > a.Next() && (durable || !truncated); b = f.Newest() {
		if !errors.Is(Verify(f, b), ErrDamaged) || f.Newest() == b {
			break
		}
	}
	if newest := f.Newest(); newest.Next > a.Next() && (!durable || newest.Next >= c.First) {
		if err := a.Restore(newest); err != nil && !errors.Is(err, ErrDamaged) {
			return a, err
		} else if err == nil && a.Next() >= c.First {
			return a, nil
		}
	} else if empty && !truncated {
		if a.blank = c.FromBackup; !a.blank {
			a.adopt(Head{}.Founding(c.Restores.Start(), c.FirstVersion))
		}
	}
	if a.Next() >= c.First {
		err = a.syncNow()
		return a, err
	}
	if a.missing == "" && truncated {
		a.missing = fmt.Sprintf("the folder of the snapshots has no state from instance %d on, where the "+
			"history begins", c.First)
	}
	return a, nil
}

// BeginWith lifts Config.FromBackup, and sets Config.Table and Config.Restores. If the machine is still
// empty, it is then AtStart. Otherwise BeginWith does nothing.
func (a *Applier) BeginWith(table tob.Checkpoint, restores tob.Restores) error {
	if !a.blank {
		return nil
	}
	a.blank, a.config.Table, a.config.Restores = false, table, restores
	a.adopt(Head{}.Founding(restores.Start(), a.config.FirstVersion))
	return a.syncNow()
}

// AtStart reports whether the machine is before the first instance of a whole history.
func (a *Applier) AtStart() bool { return a.Next() == a.config.Restores.Start() }

// Missing says what Recover has found missing or too old. It is empty if there was nothing.
func (a *Applier) Missing() string { return a.missing }

// Next is the first instance that is not applied, or 0 if the machine has no valid state.
func (a *Applier) Next() register.Instance {
	if a.order == nil {
		return 0
	}
	return a.order.Next()
}

// Last is the position of the last entry that is applied.
func (a *Applier) Last() tob.Position { return a.last }

// Apply applies the batch of instance Next, whose commands the machine may change. The outcomes are valid
// until the next Apply. After an instance that raises the version above that of the machine, the error is a
// *TooOldError.
func (a *Applier) Apply(batch register.Value) ([]Outcome, error) {
	if err := a.knows(a.agreed, a.last); err != nil {
		return nil, err
	}
	clear(a.outcomes)
	clear(a.holders)
	a.sums, a.outcomes = a.sums[:0], a.outcomes[:0]
	shown := tob.Position{Instance: a.config.Restores.Shown(a.Next())}
	a.batch = Batch{applier: a, messages: tob.Scan(batch), next: shown}
	a.batch.version, a.batch.time = a.agreed.Version, a.agreed.Now()
	if a.order.Deliver(batch); a.order.Next() == a.config.Table.Next {
		a.order = tob.NewClients(a.config.Order, a.config.Preordered, a.config.Table)
	}
	a.bytes += int64(len(batch)) + InstanceBytes
	if err := a.run(); err != nil {
		return a.outcomes, err
	}
	return a.outcomes, a.knows(a.agreed, a.last)
}

// run hands the batch to the machine.
func (a *Applier) run() (err error) {
	b := &a.batch
	if d, ok := a.machine.(Durable); ok {
		err = guarded("ApplyAll", &a.last, func() error {
			if d.ApplyAll(b); !b.marked {
				return errors.New("it did not call Batch.Mark: store the mark in one write with the effects")
			}
			return nil
		})
	} else {
		err = guarded("Apply", &a.last, func() error {
			abridger, _ := a.machine.(Abridger)
			replier, _ := a.machine.(Replier)
			for b.Next() {
				var result []byte
				if replier == nil {
					result = a.machine.Apply(b.Command())
				} else {
					var local any
					result, local = replier.ApplyAndReply(b.Command())
					b.Reply(local)
				}
				if abridger != nil {
					b.unabridged = abridger.Unabridged()
				}
				b.Return(result)
			}
			return nil
		})
	}
	if err != nil {
		b.explain(err)
	} else if b.digest && a.config.Digests != nil && a.config.Digests() {
		err = a.takeDigest()
	}
	if a.batch = (Batch{}); err != nil {
		a.order = nil
	}
	return err
}

// Head is the head as of Next, which must not be 0.
func (a *Applier) Head() Head { return a.head(0) }

func (a *Applier) head(since uint64) Head {
	h := Head{Order: a.order.Checkpoint(), Entries: a.entries, Last: a.last, Sum: a.sum, Since: since}
	h.Wary.Cut, h.Wary.Askers = a.cuts.last, slices.Clone(a.cuts.askers)
	h.Agreed, h.Votes = a.agreed, a.votes.clone()
	h.Floor, h.Proposals = a.floor, slices.Clone(a.proposals)
	a.sessions.describe(&h)
	return h
}

func (a *Applier) adopt(h Head) {
	a.order = tob.NewClients(a.config.Order, a.config.Preordered, h.Order)
	a.sessions = newTables(a.config.Limits, h)
	a.cuts = cuts{h.Wary.Cut, h.Wary.Askers, a.config.Askers > 0 && h.Wary.Cut == h.Order.Next}
	a.entries, a.last, a.sum, a.sums = h.Entries, h.Last, h.Sum, nil
	a.agreed, a.votes, a.digest = h.Agreed, h.Votes, Digest{}
	a.adoptFloor(h)
}

// ImageWriter is Files.WriteImage, or a function like it.
type ImageWriter func(next register.Instance, head []byte, body func(io.Writer) error) (Base, error)

// Snapshot captures the head and the machine as of Next. The caller must call save once, and may do so
// concurrently with other methods.
func (a *Applier) Snapshot() (save func(to ImageWriter) (Base, error), err error) {
	return a.snapshot("")
}

// OwnSnapshot is Snapshot for the files of the replica. Its head names Config.Owner, which a backup must not:
// founders compare theirs. Among liars, all replicas must write the same bytes, so the head names nobody.
func (a *Applier) OwnSnapshot() (save func(to ImageWriter) (Base, error), err error) {
	if a.config.Askers > 0 {
		return a.Snapshot()
	}
	return a.snapshot(a.config.Owner + a.buildSuffix())
}

func (a *Applier) snapshot(owner string) (save func(to ImageWriter) (Base, error), err error) {
	if a.order == nil {
		return nil, errors.New("machine: the replica has no state: wait until it has fetched a snapshot")
	}
	var image Image
	call := a.newCall(true)
	err = a.within(call, "Snapshot", &a.last, func() (err error) {
		image, err = a.machine.Snapshot()
		return err
	})
	if err != nil {
		return nil, err
	}
	h, called := a.Head().ownedBy(owner), false
	body := func(w io.Writer) error {
		called = true
		return a.within(call, "Image", &h.Last, func() error { return image(w) })
	}
	return func(to ImageWriter) (Base, error) {
		b, err := to(h.Order.Next, h.Encode(), body)
		if !called {
			_ = body(unneeded{}) // It releases the captured state.
		}
		return b, err
	}, nil
}

// unneeded is the writer of an image that cannot be stored.
type unneeded struct{}

func (unneeded) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }

// Restore replaces the state by an image, unless that is no newer. No function of Sync may be running.
func (a *Applier) Restore(b Base) error {
	if b.Next <= a.Next() {
		return nil
	}
	var head Head
	err := readImage(a.files, b, func(h Head, body io.Reader) error {
		if err := a.knows(h.Agreed, h.Last); err != nil {
			return err
		}
		head, a.order, a.blank = h, nil, false
		if err := a.distrustMark(); err != nil {
			return err
		}
		return a.restoreMachine(body, h.Last)
	})
	if err != nil {
		return err
	}
	a.adopt(head)
	a.noteWriter(head)
	return a.trustMark()
}

// Reset gives the machine the body of an image of its first state. It must be AtStart.
func (a *Applier) Reset(body io.Reader) error { return a.restoreMachine(body, a.last) }

// restoreMachine gives the machine the body of an image.
func (a *Applier) restoreMachine(body io.Reader, last tob.Position) error {
	restore := func() error { return whole.Restore(a.machine.Restore, body) }
	return a.within(a.newCall(false), "Restore", &last, restore)
}
