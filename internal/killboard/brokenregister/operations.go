package brokenregister

import (
	"time"

	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// operated makes sound registers with flawed operations.
func operated(
	flaw func(h seasons.Host, net retransmit.Net[register.Message], r register.Register) register.Register,
) registertest.Factory {
	return func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		return operatedArray{sound(h, net, c), func(r register.Register) register.Register {
			return flaw(h, net, r)
		}}
	}
}

type operatedArray struct {
	register.Array
	flaw func(r register.Register) register.Register
}

func (a operatedArray) At(l register.Instance) register.Register { return a.flaw(a.Array.At(l)) }

// done is the callback of a read; a write calls it without a value.
type done = func(v register.Value, ok bool, higher register.Round)

// operating is a register all of whose operations go through one function.
type operating struct {
	register.Register
	through func(k register.Round, begin func(k register.Round, done done), done done)
}

func (o operating) Read(k register.Round, done done) { o.through(k, o.Register.Read, done) }

func (o operating) Write(
	k register.Round, v register.Value, ended func(ok bool, higher register.Round),
) {
	o.through(k, func(k register.Round, done done) {
		o.Register.Write(k, v, func(ok bool, higher register.Round) { done(nil, ok, higher) })
	}, func(_ register.Value, ok bool, higher register.Round) { ended(ok, higher) })
}

// through makes operating registers with a flaw that needs nothing of the host but its clock.
func through(
	flaw func(h seasons.Host, k register.Round, begin func(k register.Round, done done), done done),
) registertest.Factory {
	return operated(func(
		h seasons.Host, _ retransmit.Net[register.Message], r register.Register,
	) register.Register {
		return operating{r, func(k register.Round, begin func(register.Round, done), done done) {
			flaw(h, k, begin, done)
		}}
	})
}

// completesTwice calls done twice.
func completesTwice() registertest.Factory {
	return through(func(
		_ seasons.Host, k register.Round, begin func(register.Round, done), done done,
	) {
		begin(k, func(v register.Value, ok bool, higher register.Round) {
			done(v, ok, higher)
			done(v, ok, higher)
		})
	})
}

// synchronous commits within the call.
func synchronous() registertest.Factory {
	return through(func(_ seasons.Host, _ register.Round, _ func(register.Round, done), done done) {
		done(nil, true, register.Round{})
	})
}

// DeafToCancel reports the outcome of an operation after Cancel, or after another one has begun.
func DeafToCancel() registertest.Factory {
	return through(func(
		h seasons.Host, k register.Round, begin func(register.Round, done), done done,
	) {
		begin(k, func(v register.Value, ok bool, higher register.Round) {
			h.Clock.After(time.Millisecond, func() { done(v, ok, higher) })
		})
	})
}

// alwaysAborts aborts every operation. It never breaks agreement.
func alwaysAborts() registertest.Factory {
	return through(func(
		h seasons.Host, k register.Round, _ func(register.Round, done), done done,
	) {
		h.Clock.After(time.Millisecond, func() {
			done(nil, false, register.Round{Number: k.Number + 1, Process: k.Process})
		})
	})
}

// abortsWithoutReason aborts in every third round although the operation has committed.
func abortsWithoutReason() registertest.Factory {
	return through(func(
		_ seasons.Host, k register.Round, begin func(register.Round, done), done done,
	) {
		begin(k, func(v register.Value, ok bool, higher register.Round) {
			if ok && k.Number%3 == 0 {
				done(nil, false, k)
				return
			}
			done(v, ok, higher)
		})
	})
}

// Mute carries out operations, and never calls done.
func Mute() registertest.Factory {
	return through(func(_ seasons.Host, k register.Round, begin func(register.Round, done), _ done) {
		begin(k, func(register.Value, bool, register.Round) {})
	})
}

// roundByNumber tells rounds apart by their numbers alone: rounds of two processes can be equal.
func roundByNumber() registertest.Factory {
	return through(func(
		_ seasons.Host, k register.Round, begin func(register.Round, done), done done,
	) {
		begin(register.Round{Number: k.Number}, done)
	})
}

// earlyBird sends messages from its constructor.
func earlyBird() registertest.Factory {
	return func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		for _, p := range net.All() {
			net.Send(p, register.NackRead{Instance: 1})
		}
		return sound(h, net, c)
	}
}
