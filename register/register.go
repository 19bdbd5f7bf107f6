package register

import (
	"fmt"
	"maps"
	"slices"

	"paxon/process"
	"paxon/retransmit"
)

// Register is one round-based register, seen from one process. It does one operation at a time: a new one,
// or Cancel, ends the one in flight, whose done is then never called.
type Register interface {
	// Read is read(k), the prepare phase. If it commits, ok is true and v the value written last, or ⊥. If
	// it aborts, ok is false and higher the round that won.
	Read(k Round, done func(v Value, ok bool, higher Round))
	// Write is write(k, v), the accept phase. If it aborts, ok is false and higher the round that won; a
	// later read may find v all the same.
	Write(k Round, v Value, done func(ok bool, higher Round))
	// Cancel ends the operation in flight, if any, without an outcome.
	Cancel()
	// Permitted reports whether the last write committed with permission: every copy that acknowledged it
	// permits a write of the instance Config.Window later without a read. Ask before the next operation
	// begins.
	Permitted() bool
}

// Array is the registers of all instances at one process. It answers for this process's copies, and
// operates on the copies of all.
type Array interface {
	// At returns the register of an instance. The instance must not be forgotten.
	At(l Instance) Register
	// Written returns the value of this process's own copy if it was written in round k or later. If
	// write(k, v) has committed, that is v. So a message can announce a decision by its round, without the
	// value.
	Written(l Instance, k Round) (Value, bool)
	// Highest is the highest instance that any operation has touched here, 0 if none. With stable storage it
	// must survive a restart, for each copy that is stored and not forgotten. A leader learns by it of
	// decisions whose deliveries were lost in crashes.
	Highest() Instance
	// Settle marks all instances below next as decided here. This process's operations on them end, and its
	// copies of them stop answering: other processes learn these decisions from the broadcast. The
	// admission window moves up as well: messages for instances from next + Config.Ahead on are rejected,
	// and come again later.
	Settle(next Instance)
	// Forget drops all instances below the one given, also from stable storage. They must not be used any
	// more.
	Forget(below Instance)
	// Receive takes a message of this part. If it returns false, an s-sent message comes again later.
	Receive(from process.ID, m Message) (accepted bool)
	// Restarted tells that another process runs as a new incarnation.
	Restarted(p process.ID)
}

// Config configures an array of registers.
type Config struct {
	// Members gives the processes that hold copies of an instance's register, in ascending order. The
	// answer must be the same at all processes that operate on the instance. Another process may not know
	// the members yet, and gets a guess (tob.Configurations). Its copies answer all the same.
	Members func(l Instance) []process.ID
	// Ahead is the size of the admission window: how many instances, from the first that is not settled, a
	// copy accepts messages for. It bounds the memory that copies take.
	Ahead uint64
	// Window is W: a leader has at most this many instances in flight. Permission is for the instance W
	// later, so with Permission all processes must have the same Window, also after a restart.
	Window uint64
	// WindowOf is the Window of an instance, where a configuration may change it. Nil is for Window always.
	// The admission window is at least twice a larger one.
	WindowOf func(l Instance) uint64
	// Enough is the quorum rule. It reports whether the members in acked are enough for a read or for a
	// write to commit. Nil is for a majority.
	//
	// Every quorum for reads must share a process with every quorum for writes, and this process must not
	// have lost its copy between the two. With Permission, any two quorums for writes must share a process
	// as well.
	Enough func(reading bool, members, acked []process.ID) bool
	// EnoughAt is a quorum rule that depends on the instance. It counts only if Enough is nil.
	EnoughAt func(l Instance, reading bool, members, acked []process.ID) bool
	// Anew is called when process p has restarted. It reports whether Enough has changed by that. Each
	// operation in flight then starts a new attempt, and answers to earlier attempts do not count. Nil is
	// for never.
	Anew func(p process.ID) bool
	// Silent keeps the copies of this process from answering, because they have lost what they promised and
	// accepted before a restart. They store what is written from now on, for Written.
	Silent bool
	// Revived makes a Silent copy answer in the instances that began after its restart. While it is not known
	// whether l is one of these, the copy stores each request, and rejects it. Nil is for none.
	Revived func(l Instance) (revived, known bool)
	// Permission makes copies give permission for fast writes (season Fall; see the package comment).
	Permission bool
	// Promised is a round that the copy of an instance has promised without a READ of its own: see Suffix.
	// The copy refuses lower rounds. Nil is for none.
	Promised func(l Instance) Round
	// Built is called by New and NewCrashStop, so that a host finds copies below wrappers. It may be nil.
	Built func(r *Registers)
	// Counted is called when a read or a write commits, just before its done. The explanation of a violation
	// names only the processes that it was told. It is nil on real hosts.
	Counted func(c Count)
}

// Count is the quorum with which a read or a write has committed.
type Count struct {
	Instance Instance
	Round    Round
	Reading  bool
	Acked    []process.ID // In any order. The slice is valid only during the call of Config.Counted.
}

// WindowAt is W of instance l: permission for l + W comes with its write.
func (c Config) WindowAt(l Instance) Instance {
	if c.WindowOf == nil {
		return Instance(c.Window)
	}
	return Instance(c.WindowOf(l))
}

// admits reports whether a copy takes part in instance l while all below next are settled.
func (c Config) admits(l, next Instance) bool {
	if l < next+Instance(c.Ahead) {
		return true
	}
	w := max(c.WindowAt(l), c.WindowAt(next)) // Before a window shrinks, a leader still uses the larger one.
	return w > Instance(c.Window) && l < next+2*w
}

// Quorum reports whether acked contains a quorum of the members of instance l, for a read or for a write.
func (c Config) Quorum(l Instance, reading bool, acked ...process.ID) bool {
	members := c.Members(l)
	outside := func(p process.ID) bool { return !slices.Contains(members, p) }
	if slices.ContainsFunc(acked, outside) {
		acked = slices.DeleteFunc(slices.Clone(acked), outside)
	}
	return c.enough(l, reading, members, acked)
}

func (c Config) enough(l Instance, reading bool, members, acked []process.ID) bool {
	switch {
	case len(members) == 0: // A process that joins knows none yet. A rule like n-1 would need no answer.
		return false
	case c.Enough != nil:
		return c.Enough(reading, members, acked)
	case c.EnoughAt != nil:
		return c.EnoughAt(l, reading, members, acked)
	}
	return len(acked) >= process.Majority(len(members))
}

// silent reports whether the copy of an instance gives no answer now, and whether that is final.
func (c Config) silent(l Instance) (silent, final bool) {
	if !c.Silent || c.Revived == nil {
		return c.Silent, true
	}
	revived, known := c.Revived(l)
	return !revived, revived || known
}

// Registers implements Array with copies at the processes (Figs. 5, 12 and 15).
type Registers struct {
	net    retransmit.Net[Message]
	store  copyStore
	config Config

	copies     map[Instance]*copyState
	operations map[Instance]*operations
	floor      Instance // All instances below are forgotten.
	next       Instance // All instances below are settled.
	highest    Instance
}

// copyStore is where copies keep their state. The figures 5 and 12 differ in it alone.
type copyStore interface {
	put(l Instance, c Copy, stored func())
	forget(below Instance)
}

// NewCrashStop makes the registers of Fig. 5, which keep their state in memory.
func NewCrashStop(net retransmit.Net[Message], config Config) *Registers {
	return newRegisters(net, memory{}, config)
}

// New makes the registers of Fig. 12, which keep their state on stable storage and begin with the state
// that is stored there (retrieve).
func New(net retransmit.Net[Message], disk process.Disk[Copy], config Config) *Registers {
	r := newRegisters(net, forcedLog{disk}, config)
	disk.Stored(func(key uint64, c Copy) bool {
		r.copies[Instance(key)] = &copyState{Copy: c, stored: !c.Written.IsZero()}
		r.highest = Instance(key)
		return true
	})
	return r
}

func newRegisters(net retransmit.Net[Message], store copyStore, config Config) *Registers {
	if config.Anew == nil {
		config.Anew = func(process.ID) bool { return false }
	}
	r := &Registers{
		net: net, store: store, config: config,
		copies: map[Instance]*copyState{}, operations: map[Instance]*operations{},
		floor: 1, next: 1,
	}
	if config.Built != nil {
		config.Built(r)
	}
	return r
}

// memory is Fig. 5: there is nothing to store.
type memory struct{}

func (memory) put(_ Instance, _ Copy, stored func()) { stored() }
func (memory) forget(Instance)                       {}

// forcedLog is Fig. 12, which stores before it answers.
type forcedLog struct{ disk process.Disk[Copy] }

func (f forcedLog) put(l Instance, c Copy, stored func()) { f.disk.Put(uint64(l), c, stored) }
func (f forcedLog) forget(below Instance)                 { f.disk.Forget(uint64(below)) }

// At returns the register of instance l.
func (r *Registers) At(l Instance) Register {
	if l < r.floor {
		panic(fmt.Sprintf("register: instance %d is operated on, but all below %d are forgotten",
			l, r.floor))
	}
	o := r.operations[l]
	if o == nil {
		o = &operations{array: r, instance: l}
		r.operations[l] = o
	}
	return o
}

// Written returns the value of this process's copy if it was written in round k or later.
func (r *Registers) Written(l Instance, k Round) (Value, bool) {
	c := r.copies[l]
	if c == nil || c.Written.Less(k) || k.IsZero() {
		return nil, false
	}
	return c.Value, true
}

// Highest is the highest instance touched here, by this process or another.
func (r *Registers) Highest() Instance { return r.highest }

// Settle marks all instances below next as decided here.
func (r *Registers) Settle(next Instance) {
	between(r.operations, r.next, next, func(l Instance) {
		r.operations[l].Cancel()
		delete(r.operations, l)
	})
	between(r.copies, r.next, next, func(l Instance) { r.cancelAnswers(r.copies[l]) })
	r.next = max(r.next, next)
}

// between calls do for those instances in a map that are in [from, below), in ascending order. It is safe
// if do deletes the instance.
func between[V any](m map[Instance]V, from, below Instance, do func(Instance)) {
	if below <= from || len(m) == 0 {
		return
	}
	if uint64(below-from) <= uint64(len(m)) {
		for l := from; l < below; l++ {
			if _, ok := m[l]; ok {
				do(l)
			}
		}
		return
	}
	for _, l := range slices.Sorted(maps.Keys(m)) {
		if from <= l && l < below {
			do(l)
		}
	}
}

// Forget drops the registers of all instances below.
func (r *Registers) Forget(below Instance) {
	r.Settle(below)
	between(r.copies, r.floor, below, func(l Instance) { delete(r.copies, l) })
	r.floor = max(r.floor, below)
	r.store.forget(below)
}

// Receive takes a message to the copy or to the operation it is for.
func (r *Registers) Receive(from process.ID, m Message) bool {
	l := m.instance()
	if l < r.floor || l == 0 {
		return true // Decided long ago: the sender learns the decision from the broadcast.
	}
	if !r.config.admits(l, r.next) {
		return false
	}
	r.highest = max(r.highest, l)
	switch m := m.(type) {
	case Read:
		r.onRead(from, m)
	case Write:
		r.onWrite(from, m)
	default:
		if o := r.operations[l]; o != nil {
			o.onAnswer(from, m)
		}
		return true
	}
	_, final := r.config.silent(l)
	return final
}

// Restarted sends p the requests again that it has not answered. If the quorum rule has changed, all
// operations in flight start a new attempt instead.
func (r *Registers) Restarted(p process.ID) {
	changed := r.config.Anew(p)
	for l := r.next; l <= r.highest; l++ {
		switch o := r.operations[l]; {
		case o == nil:
		case changed:
			o.newAttempt()
		default:
			o.resend(p)
		}
	}
}
