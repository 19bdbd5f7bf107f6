package proven

import (
	"maps"
	"slices"

	"paxon/process"
	"paxon/register"
)

// operation is a read or a write in flight. Only the leader of a view completes any.
type operation struct {
	view   process.View
	read   func(v register.Value, ok bool, higher register.Round)
	write  func(ok bool, higher register.Round)
	digest Digest // Of the write.
}

// Round is the only round in which this process can read and write now, if it leads. Its number is the view.
func (r *Registers) Round() register.Round {
	return register.Round{Number: uint64(r.View()), Process: r.self, Incarnation: r.Incarnation}
}

// roundOf stands for a view in an abort or a decision.
func (r *Registers) roundOf(v process.View) register.Round {
	return register.Round{Number: uint64(v), Process: v.Leader(r.all)}
}

// At implements register.Array. An operation aborts only when this process has left its view.
func (r *Registers) At(l register.Instance) register.Register { return at{r, l} }

type at struct {
	r *Registers
	l register.Instance
}

// Read returns the value that the opening of the view forces. It sends no message of its own.
func (a at) Read(k register.Round, done func(v register.Value, ok bool, higher register.Round)) {
	a.r.operations[a.l] = &operation{view: process.View(k.Number), read: done}
	a.r.resumeSoon()
}

// Write proposes a value. The copies ignore it unless the opening allows it.
func (a at) Write(k register.Round, v register.Value, done func(ok bool, higher register.Round)) {
	r := a.r
	op := &operation{view: process.View(k.Number), write: done, digest: r.Digest(v)}
	r.operations[a.l] = op
	if op.view != r.View() || !r.leads() || !r.Open() || !r.propose(a.l, v, op.digest) {
		r.resumeSoon()
	}
}

func (a at) Cancel() { delete(a.r.operations, a.l) }

// Permitted is false: every write of an open view is as fast as one with permission.
func (at) Permitted() bool { return false }

func (r *Registers) resumeSoon() {
	if !r.resuming {
		r.resuming = true
		r.net.Send(r.self, Resume{})
	}
}

// resume ends the operations that can end now.
func (r *Registers) resume() {
	for _, l := range slices.Sorted(maps.Keys(r.operations)) {
		r.finish(l)
	}
}

// finish ends the operation of an instance, if it can end now.
func (r *Registers) finish(l register.Instance) {
	op, s, from := r.operations[l], r.slots[l], r.standing.Checkpoint.Next()
	switch {
	case op == nil:
	case op.view < r.View():
		if delete(r.operations, l); op.read != nil {
			op.read(nil, false, r.roundOf(r.View()))
		} else {
			op.write(false, r.roundOf(r.View()))
		}
	case op.write != nil:
		if s != nil && s.decision.view == op.view && s.decision.digest == op.digest {
			delete(r.operations, l)
			op.write(true, register.Round{})
		}
	case op.view == r.View() && r.leads() && r.Open() && l >= from && l-from < r.lead():
		var v register.Value
		if s != nil && s.Accept.View == op.view { // The leader has proposed all forced values at the opening.
			v = s.Accept.Value
		}
		delete(r.operations, l)
		op.read(v, true, register.Round{})
	}
}

// Written implements register.Array. It is always false, because Config.Decided has the values.
func (r *Registers) Written(register.Instance, register.Round) (register.Value, bool) {
	return nil, false
}

// Highest implements register.Array. It is the highest instance that the last opening knows of.
func (r *Registers) Highest() register.Instance {
	o, _ := openingOf(r.View(), r.standing.Openings)
	if len(o.Forced) == 0 {
		return o.From - 1
	}
	return o.Forced[len(o.Forced)-1].Instance
}

// Settle implements register.Array. The copies go on voting until a checkpoint covers them. Otherwise a
// process that has decided alone would leave the others without a quorum.
func (r *Registers) Settle(next register.Instance) {
	r.next = max(r.next, next)
	maps.DeleteFunc(r.operations, func(l register.Instance, _ *operation) bool { return l < next })
	r.raiseFloor()
	r.signIfDue()
}

// Forget implements register.Array. It does nothing: only a checkpoint lets a copy drop its votes.
func (r *Registers) Forget(register.Instance) {}

// Receive implements register.Array. No correct process sends such messages.
func (r *Registers) Receive(process.ID, register.Message) (accepted bool) { return true }

// Restarted implements register.Array. The STATUS of the process tells what it lacks.
func (r *Registers) Restarted(process.ID) {}
