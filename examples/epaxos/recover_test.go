package epaxos

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
	"paxon/quorum"
	"paxon/register"
	"paxon/tob"
)

// script has replicas whose messages arrive only when it says so. All their commands conflict.
type script struct {
	replicas map[process.ID]*replica
	letters  []letter
	puts     []func()
}

type letter struct {
	from, to process.ID
	m        message
}

// wires are the links and the disk of a replica in a script.
type wires struct {
	process.Disk[record]
	s    *script
	self process.ID
}

func (w wires) Self() process.ID  { return w.self }
func (w wires) All() []process.ID { return w.s.replicas[w.self].all }
func (w wires) Send(to process.ID, m message) {
	w.s.letters = append(w.s.letters, letter{w.self, to, m})
}
func (w wires) Put(_ uint64, _ record, done func()) { w.s.puts = append(w.s.puts, done) }

// newScript takes three or five processes, where e = f.
func newScript(n int, mistakes ...mistake) *script {
	s := &script{replicas: map[process.ID]*replica{}}
	for _, p := range quorum.Processes(n) {
		w, none := wires{s: s, self: p}, progress{Done: make(prefix, n)}
		s.replicas[p] = &replica{
			self: p, all: quorum.Processes(n), f: n / 2, e: n / 2, key: 1,
			conflict: func(_, _ register.Value) bool { return true },
			out:      process.Outbox[message]{Net: w}, disk: w, commands: map[id]*command{},
			known: make(prefix, n), heads: make([]head, n), executed: none,
			base: base{Executed: none},
		}
		for _, m := range mistakes {
			m(s.replicas[p])
		}
	}
	return s
}

// run lets some processes talk until nothing is left to say. All other messages are lost, and so are those
// that lost names.
func (s *script) run(lost func(l letter) bool, among ...process.ID) {
	for len(s.puts)+len(s.letters) > 0 {
		if len(s.puts) > 0 {
			done := s.puts[0]
			s.puts = s.puts[1:]
			done()
			continue
		}
		l := s.letters[0]
		s.letters = s.letters[1:]
		if slices.Contains(among, l.from) && slices.Contains(among, l.to) && (lost == nil || !lost(l)) {
			s.replicas[l.to].Receive(l.from, l.m)
		}
	}
}

// missed names the messages of type M to one process.
func missed[M message](to process.ID) func(l letter) bool {
	return func(l letter) bool {
		_, is := l.m.(M)
		return is && l.to == to
	}
}

func (s *script) submit(p process.ID) {
	m := tob.Broadcast{Client: tob.Client{Process: p}, Sequence: 1, Payload: []byte(p.String())}
	s.replicas[p].submit(tob.AppendFrame(nil, m))
}

// recover makes p recover the first command of p1.
func (s *script) recover(p process.ID) {
	r := s.replicas[p]
	c := r.at(id{1, 1})
	h, _ := r.head(1)
	r.recover(h, c)
}

// learned is the value that p has learned for the first command of an owner.
func (s *script) learned(t *testing.T, p, owner process.ID) value {
	t.Helper()
	c := s.replicas[p].at(id{owner, 1})
	require.True(t, c.learned, "%v has %v", p, c.record)
	return c.value()
}

// An old vote outranks the committed one, after its replica has made two more promises.
func TestScriptFindsOneBallotForPromiseAndVote(t *testing.T) {
	agree := func(s *script) bool {
		s.submit(1)
		s.run(missed[preAccepted](1), 1, 2)
		s.recover(2)
		s.run(missed[accept](2), 1, 2) // p1 alone accepts a no-op.
		s.recover(3)
		s.run(missed[commit](2), 2, 3) // A higher ballot commits the command.
		s.recover(1)
		s.run(nil, 1)
		s.recover(1)
		s.run(nil, 1, 2)
		require.False(t, s.learned(t, 3, 1).nop())
		return !s.learned(t, 1, 1).nop()
	}
	require.True(t, agree(newScript(3)))
	require.False(t, agree(newScript(3, oneBallot)))
}

// One vote for p1's command looks like a commit on the fast path. But p5's has committed without it.
func TestScriptFindsARecoveryWithoutValidation(t *testing.T) {
	ordered := func(s *script) bool {
		s.submit(1)
		s.run(nil, 1, 2)
		s.submit(5)
		s.run(nil, 3, 4, 5)
		s.recover(2)
		s.run(nil, 2, 3, 4)
		first, second := s.learned(t, 2, 1), s.learned(t, 3, 5)
		return first.nop() || first.Deps.has(id{5, 1}) || second.Deps.has(id{1, 1})
	}
	require.True(t, ordered(newScript(5)))
	require.False(t, ordered(newScript(5, noValidation)))
}

// The command of p1 commits on the fast path. Its recovery meets a rival, and must wait for it.
func TestRecoveryWaitsForARival(t *testing.T) {
	s := newScript(5)
	s.submit(1)
	s.run(func(l letter) bool { return missed[commit](2)(l) || missed[commit](3)(l) }, 1, 2, 3)
	s.submit(5)
	s.run(nil, 4, 5)
	s.recover(3)
	s.run(nil, 3, 4, 5)
	r := s.replicas[3]
	h, c := r.head(1)
	r.await(h, c)
	require.True(t, during[waiting](h.attempt))

	s.replicas[5].repeat(s.replicas[5].heads[4].attempt)
	s.run(nil, 3, 4, 5)
	r.await(h, c)
	s.run(nil, 3, 4, 5)
	require.Equal(t, s.learned(t, 1, 1), s.learned(t, 3, 1))
	require.True(t, s.learned(t, 3, 5).Deps.has(id{1, 1}))
}
