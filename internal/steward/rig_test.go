package steward

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/internal/harness/fake"
	"paxon/internal/report"
	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/retransmit"
	"paxon/seasons"
	"paxon/tob"
)

// The times of a rig, in ticks of a second.
const timeout, patience, lost = 3, 2 * retryTicks, 20

// rig is p1 alone, with a steward and a broadcast. The test plays the peers, the election and the host.
type rig struct {
	*Part
	t       *testing.T
	process *seasons.Process
	packets *fake.Net[retransmit.Packet]
	time    fake.Clock

	elected process.ID
	refusal error // Each edit ends with it at once, unless it is nil.

	asked     []tob.Edit
	withdrawn int
	told      []string
}

// begin starts p1 of so many founders, as their leader. With none, p1 joins a cluster.
func begin(t *testing.T, founders int, edits ...tob.Edit) *rig {
	t.Helper()
	r := &rig{t: t, packets: fake.NewNet[retransmit.Packet](1, 7), elected: 1}
	v, o := With(seasons.CrashStop()), seasons.DefaultOptions()
	v.Leader = func(h seasons.Host, _ omega.Part) leader.Leader {
		r.Part = Of(h)
		return r
	}
	o.Omega = omega.Config{Interval: time.Second, Timeout: (timeout - 1) * time.Second}
	o.Limits.Window = 1 // Each configuration is in force at once.
	r.process = v.Build(seasons.Host{
		Net: r.packets, Incarnation: 1, Clock: &r.time, History: fake.NewHistory(),
		Configurations: tob.Founding(1, tob.Homeless(r.packets.All()[:founders]), o.Limits),
		Deliver:        func(register.Instance, register.Value) {},
	}, o)
	r.tob.Editing.Hears = nil // Only the steward's own time-out counts.
	r.Start(Config{
		Patience: (patience - 1) * time.Second, ReplaceAfter: (lost - 1) * time.Second,
		Ask: r.onAsk, Tell: r.onTell,
	})
	r.decide(edits...)
	return r
}

func (r *rig) Leader() (process.ID, bool) { return r.elected, r.elected != 0 }

func (r *rig) onAsk(e tob.Edit, ended func(error)) (cancel func()) {
	if r.asked = append(r.asked, e); r.refusal != nil {
		ended(r.refusal)
	}
	return func() { r.withdrawn++ }
}

func (r *rig) onTell(what string, err error) {
	if err != nil {
		what += ": " + err.Error()
	}
	r.told = append(r.told, what)
}

// decide delivers the configuration of each edit.
func (r *rig) decide(edits ...tob.Edit) {
	for _, e := range edits {
		c, err := e.Apply(r.tob.Configurations.Latest())
		require.NoError(r.t, err)
		r.deliver(c)
	}
}

// deliver makes a configuration the next one.
func (r *rig) deliver(c tob.Configuration) {
	c.Epoch = r.tob.Configurations.Latest().Epoch + 1
	r.tob.Receive(2, tob.Decision{Instance: r.tob.Next(), Value: c.Batch()})
	r.process.Turn()
	require.Equal(r.t, c.Epoch, r.tob.Configurations.Current().Epoch)
}

// beat is a heartbeat of a process that has delivered as much as p1.
func (r *rig) beat(from process.ID, hears ...process.ID) {
	h := omega.Heartbeat{Trusts: 1, Hears: hears, Progress: r.tob.Progress()}
	r.process.Receive(from, retransmit.Packet{From: 1, Body: h})
}

// status is a STATUS of a process that knows the leader.
func (r *rig) status(from process.ID, s report.State, hears ...process.ID) {
	require.True(r.t, r.Receive(from, Status{report.Report{Leader: 1, Next: s.Applied, State: s}, hears}))
}

// pass lets ticks pass. Some processes send a heartbeat before each.
func (r *rig) pass(ticks int, up ...process.ID) {
	for range ticks {
		for _, p := range up {
			r.beat(p)
		}
		r.time.Advance(time.Second)
		r.process.Turn()
	}
}

// sent returns the receivers of STATUS in the next tick, and the message.
func (r *rig) sent(up ...process.ID) (to list, m Status) {
	r.packets.Take()
	r.pass(1, up...)
	for _, s := range r.packets.Take() {
		if status, is := s.Message.Body.(Status); is {
			to, m = append(to, s.To), status
		}
	}
	return to, m
}

func named(p process.ID, name string) tob.Edit {
	return tob.Edit{Labels: map[process.ID]tob.Label{p: {Name: name}}}
}

// machine is the machine of p1. It has heard of the states of some peers.
type machine struct {
	replicas
	own report.State
}

func (m machine) State() report.State { return m.own }
