package brokenregister

import (
	"time"

	"paxon/register"
	"paxon/register/registertest"
	"paxon/seasons"
)

// operationFlaw carries out a read or a write of round k. Begin starts the sound one.
type operationFlaw = func(h seasons.Host, k register.Round, begin start, done done)

// through makes sound registers all of whose operations go through a flaw.
func through(flaw operationFlaw) registertest.Factory {
	return func(h seasons.Host, net links, c register.Config) register.Array {
		return operatedArray{sound(h, net, c), func(k register.Round, begin start, done done) {
			flaw(h, k, begin, done)
		}}
	}
}

type operatedArray struct {
	register.Array
	through func(k register.Round, begin start, done done)
}

func (a operatedArray) At(l register.Instance) register.Register {
	return operating{a.Array.At(l), a.through}
}

// done is the callback of a read; a write calls it without a value.
type done = func(v register.Value, ok bool, higher register.Round)

// start begins a read or a write.
type start = func(k register.Round, done done)

// operating is a register all of whose operations go through one function.
type operating struct {
	register.Register
	through func(k register.Round, begin start, done done)
}

func (o operating) Read(k register.Round, done done) { o.through(k, o.Register.Read, done) }

func (o operating) Write(
	k register.Round, v register.Value, ended func(ok bool, higher register.Round),
) {
	o.through(k, func(k register.Round, done done) {
		o.Register.Write(k, v, func(ok bool, higher register.Round) { done(nil, ok, higher) })
	}, func(_ register.Value, ok bool, higher register.Round) { ended(ok, higher) })
}

// completesTwice calls done twice.
func completesTwice(_ seasons.Host, k register.Round, begin start, done done) {
	begin(k, func(v register.Value, ok bool, higher register.Round) {
		done(v, ok, higher)
		done(v, ok, higher)
	})
}

// synchronous commits within the call.
func synchronous(_ seasons.Host, _ register.Round, _ start, done done) {
	done(nil, true, register.Round{})
}

// DeafToCancel reports the outcome of an operation after Cancel, or after another one has begun.
func DeafToCancel() registertest.Factory {
	return through(func(h seasons.Host, k register.Round, begin start, done done) {
		begin(k, func(v register.Value, ok bool, higher register.Round) {
			h.Clock.After(time.Millisecond, func() { done(v, ok, higher) })
		})
	})
}

// alwaysAborts aborts every operation. It never breaks agreement.
func alwaysAborts(h seasons.Host, k register.Round, _ start, done done) {
	h.Clock.After(time.Millisecond, func() {
		done(nil, false, register.Round{Number: k.Number + 1, Process: k.Process})
	})
}

// abortsWithoutReason aborts in every third round although the operation has committed.
func abortsWithoutReason(_ seasons.Host, k register.Round, begin start, done done) {
	begin(k, func(v register.Value, ok bool, higher register.Round) {
		if ok && k.Number%3 == 0 {
			done(nil, false, k)
			return
		}
		done(v, ok, higher)
	})
}

// Mute carries out operations, and never calls done.
func Mute() registertest.Factory {
	return through(func(_ seasons.Host, k register.Round, begin start, _ done) {
		begin(k, func(register.Value, bool, register.Round) {})
	})
}

// roundByNumber tells rounds apart by their numbers alone: rounds of two processes can be equal.
func roundByNumber(_ seasons.Host, k register.Round, begin start, done done) {
	begin(register.Round{Number: k.Number}, done)
}

// earlyBird sends messages from its constructor.
func earlyBird(h seasons.Host, net links, c register.Config) register.Array {
	for _, p := range net.All() {
		net.Send(p, register.NackRead{Instance: 1})
	}
	return sound(h, net, c)
}
