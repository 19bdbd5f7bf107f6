//go:build long

package registertest_test

import (
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/tooling/stage"
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/sim"
)

// resender has the registers of Fig. 12 at one process. It does without SSend: a timer repeats each request
// until a quorum has answered.
type resender struct {
	mistakes
	clock         process.Clock
	config        register.Config
	out           process.Outbox[letter]
	disk          process.Disk[vote]
	votes         map[register.Instance]vote
	calls         map[register.Instance]*call
	next, highest register.Instance
}

// mistakes can be planted in a resender.
type mistakes struct{ answersEarly, mute bool }

// vote is the record of an acceptor.
type vote struct {
	Promised, Written register.Round
	Value             register.Value
}

// letter is a READ, a WRITE, or the answer to one.
type letter struct {
	Instance      register.Instance
	Round         register.Round
	Write, Answer bool
	Vote          vote
}

// call is an operation in flight.
type call struct {
	request letter
	acked   []process.ID
	latest  vote
	done    func(v register.Value, ok bool, higher register.Round)
}

func resending(planted mistakes) seasons.Variant {
	v := seasons.Paxos()
	v = v.Replacing(v.Registers)
	v.Own = append(v.Own, seasons.OwnPart[letter]{
		Name: "resender", Messages: []letter{{}}, Records: []process.Record{vote{}}, New: newResender,
	})
	v.Registers = func(h seasons.Host, _ retransmit.Net[register.Message], c register.Config) register.Array {
		r := seasons.Meet[resender](h)
		r.config, r.mistakes = c, planted
		return resenderArray{r}
	}
	return v
}

func newResender(h seasons.Host, net retransmit.Net[letter]) seasons.Receiver[letter] {
	r := seasons.Meet[resender](h)
	r.clock, r.out.Net, r.disk = h.Clock, net, process.DiskOf[vote](h.Store, 0)
	r.votes, r.calls = map[register.Instance]vote{}, map[register.Instance]*call{}
	for key, v := range r.disk.Stored {
		l := register.Instance(key)
		r.votes[l], r.highest = v, max(r.highest, l)
	}
	return r
}

func (r *resender) begin(c *call) {
	r.calls[c.request.Instance] = c
	r.ask(c)
}

// ask sends a request to the acceptors that have not answered, until its call ends.
func (r *resender) ask(c *call) {
	if r.calls[c.request.Instance] != c {
		return
	}
	for _, q := range r.config.Members(c.request.Instance) {
		if !slices.Contains(c.acked, q) {
			r.out.Net.Send(q, c.request)
		}
	}
	r.clock.After(50*time.Millisecond, func() { r.ask(c) })
}

func (r *resender) Receive(from process.ID, m letter) bool {
	switch {
	case m.Instance < r.next, r.mute:
	case m.Answer:
		r.count(from, m)
	default:
		r.answer(from, m)
	}
	return true
}

func (r *resender) answer(to process.ID, m letter) {
	v := r.votes[m.Instance]
	if !m.Round.Less(v.Promised) {
		v.Promised = m.Round
		if m.Write {
			v.Written, v.Value = m.Round, m.Vote.Value
		}
		r.votes[m.Instance], r.highest = v, max(r.highest, m.Instance)
		r.disk.Put(uint64(m.Instance), v, r.out.Hold())
	}
	m.Answer, m.Vote = true, v
	if r.answersEarly {
		r.out.Net.Send(to, m)
		return
	}
	r.out.Send(to, m)
}

func (r *resender) count(from process.ID, m letter) {
	c := r.calls[m.Instance]
	current := c != nil && c.request.Round == m.Round && c.request.Write == m.Write
	if !current || slices.Contains(c.acked, from) {
		return
	}
	c.acked = append(c.acked, from)
	if c.latest.Written.Less(m.Vote.Written) {
		c.latest = m.Vote
	}
	accepted := m.Vote.Promised == m.Round
	if !accepted || r.config.Quorum(m.Instance, !m.Write, c.acked...) {
		delete(r.calls, m.Instance)
		c.done(c.latest.Value, accepted, m.Vote.Promised)
	}
}

func (*resender) Restarted(process.ID) {}

// resenderArray is a resender as a register.Array.
type resenderArray struct{ *resender }

func (a resenderArray) At(l register.Instance) register.Register { return resenderAt{a.resender, l} }
func (a resenderArray) Highest() register.Instance               { return a.highest }
func (resenderArray) Receive(process.ID, register.Message) bool  { return true }

func (a resenderArray) Written(l register.Instance, k register.Round) (register.Value, bool) {
	v := a.votes[l]
	return v.Value, !v.Written.Less(k)
}

func (a resenderArray) Settle(next register.Instance) {
	a.next = max(a.next, next)
	maps.DeleteFunc(a.calls, func(l register.Instance, _ *call) bool { return l < next })
}

func (a resenderArray) Forget(below register.Instance) {
	maps.DeleteFunc(a.votes, func(l register.Instance, _ vote) bool { return l < below })
	a.disk.Forget(uint64(below))
}

// resenderAt is the register of one instance.
type resenderAt struct {
	*resender
	instance register.Instance
}

func (r resenderAt) Read(k register.Round, done func(register.Value, bool, register.Round)) {
	r.begin(&call{request: letter{Instance: r.instance, Round: k}, done: done})
}

func (r resenderAt) Write(k register.Round, v register.Value, done func(bool, register.Round)) {
	r.begin(&call{
		request: letter{Instance: r.instance, Round: k, Write: true, Vote: vote{Value: v}},
		done:    func(_ register.Value, ok bool, higher register.Round) { done(ok, higher) },
	})
}

func (r resenderAt) Cancel()       { delete(r.calls, r.instance) }
func (resenderAt) Permitted() bool { return false }

func TestARegisterThatResendsByATimerPasses(t *testing.T) {
	t.Parallel()
	v := resending(mistakes{})
	a := registertest.Assumptions(v, 3, 0)
	a.Seeds = 20
	a.Layers = []string{ // The searches of Exhaustive would take seconds.
		conformance.Script, conformance.Seeds, conformance.Attempts, conformance.Persistence,
		conformance.Hygiene,
	}
	for _, a.Loss = range []bool{true, false} {
		registertest.Run(t, registertest.Of(v), a)
	}
}

func TestATimerExcusesNoMistake(t *testing.T) {
	t.Parallel()
	for planted, properties := range map[mistakes][]string{
		{answersEarly: true}: {sim.WriteCommit, sim.ReadWriteCommit},
		{mute: true}:         {stage.Progress, stage.NonTriviality},
	} {
		v := resending(planted)
		a := registertest.Assumptions(v, 3, 0)
		a.Layers, a.Until = []string{conformance.Script, conformance.Persistence}, properties
		found := conformance.Properties(registertest.Check(registertest.Of(v), a))
		expected := func(property string) bool { return slices.Contains(properties, property) }
		require.True(t, slices.ContainsFunc(found, expected), "%+v: %v", planted, found)
	}
}
