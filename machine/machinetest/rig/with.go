package rig

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"paxon/machine/replica"
	"paxon/machine/state"
	"paxon/machine/survey"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
	"paxon/tob"
)

// Config describes the replicas of a run. Only Later is required among its functions.
type Config struct {
	Durable bool // The machine is a state.Durable.
	Limits  state.Limits
	Part    replica.Config
	Change  Change
	// FirstVersion is state.Config.FirstVersion. A run with terms sets Part.TermTimeout.
	FirstVersion uint32

	// Later calls do on the event loop of h, after it has returned. Constructors call it too.
	Later func(h seasons.Host, w Work, do func())
	// Flushes decides whether a write of a Durable machine is stored without a Sync. Nil is for always.
	Flushes func() bool
	// Emptied decides whether an incarnation finds its Folder deleted.
	Emptied func(h seasons.Host) bool
	// Deviates decides whether the machine of a process has another result for the n-th command.
	Deviates func(p process.ID, n int) bool
	// Lies returns the source of the lies of a replica, or nil for a correct one.
	Lies func(h seasons.Host) *rand.Rand
	// Version returns the version of an incarnation's machine. Nil is for FirstVersion.
	Version func(h seasons.Host) uint32
	// Clock reads the clock of a process, for its stamps.
	Clock func(h seasons.Host) time.Time
	// ComparesClocks says that the replicas check their stamps, as real ones do. The clocks must then run
	// at the pace of the host's timers.
	ComparesClocks bool
	// Machine returns the machine of an incarnation. It wraps the one that keeps the Ledger, and passes all
	// calls on to it. So the judge holds for any machine.
	Machine func(r *Replica, ledger state.Machine) state.Machine
}

// Change wraps capabilities, to break a replica on purpose. Its functions may be nil.
type Change struct {
	// Variant gets the variant without the parts of a machine.
	Variant func(v seasons.Variant) seasons.Variant
	// Parts is called for each incarnation, once its broadcast is constructed.
	Parts func(r *Replica, p *Parts)
	// Whole gets the variant with the parts of a machine.
	Whole func(v seasons.Variant) seasons.Variant
	// Edits says that the change needs runs with edits.
	Edits bool
	// Joins says that it needs runs with sim.Config.Joins.
	Joins bool
	// Liars says that it needs a variant and runs with a liar.
	Liars bool
	// Terms says that it needs runs with terms, time and versions.
	Terms bool
}

// Parts are the capabilities of a Replica.
type Parts struct {
	Disk      process.Disk[Folder] // Nil without stable storage.
	Files     state.Files
	Worker    replica.Worker
	Notary    replica.Notary
	Limits    state.Limits
	Write     func(d Data) // One atomic write of a Durable machine.
	Broadcast func(payload []byte, done func(tob.Outcome)) tob.Outcome
	Survey    func(done func(next register.Instance))
	Campaign  func(tell func(term uint64))
	InTerm    func(term uint64, command []byte) state.Entry
	Stamp     func() time.Time // Nil without a clock. A zero time makes the parcel wait.
}

// With adds a replicated machine to a variant. The History of the host must be a tob.Beginner.
func With(v seasons.Variant, c Config) seasons.Variant {
	if c.Change.Variant != nil {
		v = c.Change.Variant(v)
	}
	v = replica.With(survey.With(v), func(h seasons.Host, p *replica.Part) { Of(h).built(p) })
	if c.Lies != nil {
		v = lying(v, c.Lies)
	}
	v.Properties = slices.Concat(v.Properties, Properties())
	v.Own = append(slices.Clip(v.Own), seasons.OwnPart[Message]{
		Name: "rig", Messages: []Message{Fetch{}, Image{}}, Records: []process.Record{Folder{}},
		New: func(h seasons.Host, net retransmit.Net[Message]) seasons.Receiver[Message] {
			r := Of(h)
			w := &worker{Replica: r, net: net}
			r.host.Value, r.config, r.files.replica, r.machine.replica = h, c, r, r
			r.parts = Parts{Files: &r.files, Worker: w, Notary: w, Limits: c.Limits, Write: r.files.write}
			if h.Store != nil {
				r.parts.Disk = process.DiskOf[Folder](h.Store, 0)
			}
			return w
		},
	})
	broadcast := v.Broadcast
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		h.Witness.Note(sim.Carries{})
		parts.History = history{parts.History, h.Witness, Of(h).wake}
		return broadcast(h, parts)
	}
	if c.Change.Whole != nil {
		v = c.Change.Whole(v)
	}
	return v
}

// Of returns the replica of a process whose variant comes from With.
func Of(h seasons.Host) *Replica { return seasons.Meet[Replica](h) }

// history wakes the applier, and reports skips.
type history struct {
	tob.History
	witness process.Witness
	wake    func()
}

func (h history) Append(batch register.Value) {
	h.History.Append(batch)
	h.wake()
}

func (h history) Begin(next register.Instance) {
	b, ok := h.History.(tob.Beginner)
	if !ok {
		panic(fmt.Sprintf("rig: the history is a %T: expected a tob.Beginner", h.History))
	}
	b.Begin(next)
	h.witness.Note(sim.Skips{To: next})
	h.witness.Note(sim.ImageInstalled)
}

// checkpoints reports the checkpoints of the broadcast.
type checkpoints struct {
	process.Disk[tob.Checkpoint]
	witness process.Witness
}

func (d checkpoints) Put(key uint64, c tob.Checkpoint, done func()) {
	d.witness.Note(clientsOf(c))
	d.Disk.Put(key, c, done)
}
