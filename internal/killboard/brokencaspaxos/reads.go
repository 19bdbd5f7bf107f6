package brokencaspaxos

import (
	"bytes"

	"paxon/caspaxos/caspaxostest"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
)

// ReadsWithoutWriting skips an accept that would only write back what its prepare has found. So a read
// may answer a state that only a minority has, and a later read may miss it.
func ReadsWithoutWriting(on caspaxostest.Base) caspaxostest.Factory {
	return registers(on, func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return lazyArray{seasons.Paxos().Registers(h, net, c), &lazy{host: h}}
	})
}

// lazyArray is the array of one key, whose only register is lazy.
type lazyArray struct {
	register.Array
	lazy *lazy
}

func (a lazyArray) At(l register.Instance) register.Register {
	a.lazy.Register = a.Array.At(l)
	return a.lazy
}

// lazy is a register that reports the write of an unchanged state as committed, and sends nothing. Its state
// is in fields and not in closures, so that an exhaustive search sees it.
type lazy struct {
	register.Register
	host  seasons.Host
	found register.Value                       // What the last read has found, until the next write.
	tell  func(ok bool, higher register.Round) // The callback of a skipped write, until it is called.
}

func (r *lazy) Read(k register.Round, done func(v register.Value, ok bool, higher register.Round)) {
	r.Register.Read(k, func(v register.Value, ok bool, higher register.Round) {
		r.found = v
		done(v, ok, higher)
	})
}

func (r *lazy) Write(k register.Round, v register.Value, done func(ok bool, higher register.Round)) {
	found := r.found
	r.found = nil
	if !bytes.Equal(v, found) {
		r.Register.Write(k, v, done)
		return
	}
	r.tell = done
	r.host.Clock.After(1, r.told) // A register never calls back before its call returns.
}

// told ends a skipped write, unless it was cancelled.
func (r *lazy) told() {
	if done := r.tell; done != nil {
		r.tell = nil
		done(true, register.Round{})
	}
}

func (r *lazy) Cancel() {
	r.tell = nil
	r.Register.Cancel()
}
