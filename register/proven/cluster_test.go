package proven_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/consensus"
	"paxon/internal/harness/fake"
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
	"paxon/sim"
)

// cluster is processes on links and disks that do nothing before the test says so. A value is its own digest,
// and is valid unless it begins with "bad". The test speaks for the processes that it has silenced.
type cluster struct {
	t       *testing.T
	rules   proven.Rules
	members []*member
	// lose picks the messages that are lost. It may be nil.
	lose func(from, to process.ID, m proven.Message) bool
	log  []sent
}

type member struct {
	*proven.Registers
	id          process.ID
	incarnation process.Incarnation
	net         *fake.Net[proven.Message]
	copies      *fake.Disk[proven.Copy]
	standing    *fake.Disk[proven.Standing]
	history     *fake.History
	decided     map[register.Instance]string
	silent      bool
	stalled     bool // Its fsyncs do not end.
}

type sent struct {
	from, to process.ID
	message  proven.Message
}

func newCluster(t *testing.T, steps proven.Steps, n int) *cluster {
	t.Helper()
	c := &cluster{t: t, rules: steps.Rules(n), members: make([]*member, n)}
	for i := range n {
		c.members[i] = &member{
			id: process.ID(i + 1), history: fake.NewHistory(),
			copies: fake.NewDisk[proven.Copy](), standing: fake.NewDisk[proven.Standing](),
		}
		c.start(process.ID(i + 1))
	}
	return c
}

// eachKind runs a test on the smallest cluster of each kind that tolerates a liar.
func eachKind(t *testing.T, test func(t *testing.T, c *cluster)) {
	t.Helper()
	t.Run("three steps", func(t *testing.T) { test(t, newCluster(t, proven.ThreeSteps, 4)) })
	t.Run("two steps", func(t *testing.T) { test(t, newCluster(t, proven.TwoSteps, 4)) })
	t.Run("leaderless", func(t *testing.T) { test(t, newCluster(t, proven.Leaderless, 6)) })
}

func (c *cluster) at(p process.ID) *member { return c.members[p-1] }

func (c *cluster) key(p process.ID) process.Signer { return sim.Signer(p, len(c.members)) }

// start begins a new incarnation on what is durable.
func (c *cluster) start(p process.ID) {
	m := c.at(p)
	m.copies.Crash()
	m.standing.Crash()
	m.incarnation++
	m.net, m.decided = fake.NewNet[proven.Message](p, len(c.members)), map[register.Instance]string{}
	digest := func(v register.Value) proven.Digest {
		if strings.HasPrefix(string(v), "bad") {
			return ""
		}
		return proven.Digest(v)
	}
	m.Registers = proven.New(m.net, proven.Config{
		Rules: c.rules, Signer: c.key(p), Incarnation: m.incarnation, Window: 1,
		Copies: m.copies, Standing: m.standing, Force: m.history.Force, Vouch: digest, Digest: digest,
		Decided: func(l register.Instance, _ register.Round, v register.Value) { m.decided[l] = string(v) },
		Entered: func() {},
	})
}

// correct are the members that the test does not speak for.
func (c *cluster) correct() []*member {
	return slices.DeleteFunc(slices.Clone(c.members), func(m *member) bool { return m.silent })
}

// run ends fsyncs and delivers messages until nothing is in flight.
func (c *cluster) run() {
	for busy := true; busy; {
		busy = false
		for _, m := range c.correct() {
			if !m.stalled {
				m.standing.ForceAll()
				m.copies.ForceAll()
				m.history.Forced()
			}
			for _, s := range m.net.Take() {
				busy, c.log = true, append(c.log, sent{m.id, s.To, s.Message})
				if !c.at(s.To).silent && (s.To == m.id || c.lose == nil || !c.lose(m.id, s.To, s.Message)) {
					c.at(s.To).Deliver(m.id, s.Message)
				}
			}
		}
	}
}

// say delivers a message of a liar to some processes.
func (c *cluster) say(from process.ID, m proven.Message, to ...process.ID) {
	for _, p := range to {
		c.at(p).Deliver(from, m)
	}
	c.run()
}

// tick lets all correct processes repeat what is lost.
func (c *cluster) tick() {
	for range 3 {
		for _, m := range c.correct() {
			m.Tick()
		}
		c.run()
	}
}

func (c *cluster) enter(v process.View) {
	for _, m := range c.correct() {
		m.Enter(v)
	}
	c.run()
}

// propose is propose of Fig. 6. The result is the decision, "abort", or empty while it is in flight.
func (c *cluster) propose(p process.ID, l register.Instance, v string) *string {
	m, result := c.at(p), new(string)
	consensus.New(m.Registers).At(l).Propose(m.Round(), register.Value(v),
		func(decision register.Value, ok bool, higher register.Round) {
			if *result = string(decision); !ok {
				*result = fmt.Sprint("abort by view ", higher.Number)
			}
		})
	c.run()
	return result
}

// accept is the ACCEPT! that the leader of a view can make.
func (c *cluster) accept(v process.View, l register.Instance, value string) proven.Accept {
	statement := proven.ProposalStatement(v, l, proven.Digest(value))
	return proven.Accept{
		View: v, Instance: l, Value: register.Value(value),
		Signature: c.key(v.Leader(c.at(1).net.All())).Sign(statement),
	}
}

// viewChange is a VIEWCHANGE that a liar has signed.
func (c *cluster) viewChange(from process.ID, m proven.ViewChange) proven.ViewChange {
	m.Signed = proven.Signed{By: from, Signature: c.key(from).Sign(m.Statement())}
	return m
}

// decisions are those of the correct processes in an instance, with "-" for none.
func (c *cluster) decisions(l register.Instance) (all string) {
	for _, m := range c.correct() {
		if v, decided := m.decided[l]; decided {
			all += v
		} else {
			all += "-"
		}
	}
	return all
}

func (c *cluster) requireAll(l register.Instance, v string) {
	c.t.Helper()
	require.Equal(c.t, strings.Repeat(v, len(c.correct())), c.decisions(l))
}

// sentOf are the messages of one type that correct processes have sent.
func sentOf[M proven.Message](c *cluster) (all []M) {
	for _, s := range c.log {
		if m, is := s.message.(M); is {
			all = append(all, m)
		}
	}
	return all
}

// losing loses the messages of one type, except those to some processes.
func losing[M proven.Message](except ...process.ID) func(from, to process.ID, m proven.Message) bool {
	return func(_, to process.ID, m proven.Message) bool {
		_, is := m.(M)
		return is && !slices.Contains(except, to)
	}
}
