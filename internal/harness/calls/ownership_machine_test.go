package calls_test

import (
	"bytes"
	"context"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
	"paxon/seasons/catalog"
	"paxon/tob"
)

// store keeps each command under its own text, and returns the stored value.
type store map[string][]byte

func (m store) Apply(c machine.Command) []byte {
	if m[string(c.Bytes)] == nil {
		m[string(c.Bytes)] = bytes.Clone(c.Bytes)
	}
	return m[string(c.Bytes)]
}

func (m store) Snapshot() (machine.Image, error) { return machine.MapImage(m), nil }
func (m store) Restore(r io.Reader) error        { return machine.RestoreMap(m, r) }

// replicas is a cluster of stores. The trials call p1.
type replicas struct {
	cluster
	at    map[process.ID]*machine.Replica[store]
	r     *machine.Replica[store]
	given machine.Config // What p1 was opened with.
}

func openReplicas(t *testing.T, config nodetest.Config) *replicas {
	t.Helper()
	s := &replicas{at: map[process.ID]*machine.Replica[store]{}}
	config.Open = func(of node.Config) (*node.Node, error) {
		of.Composition = new(must(catalog.ByName(of.Complete().Variant)))
		c := machine.Config{Node: of, FirstVersion: 1, Patience: time.Second}
		if of.Process == 1 {
			s.given = c
		}
		s.at[of.Process] = must(machine.Open(c, store{}))
		return s.at[of.Process].Node(), nil
	}
	s.cluster = newCluster(t, config)
	s.r = s.at[1]
	return s
}

func (s *replicas) view() any {
	all := []any{s.r.Node().Config(), s.r.CommandLimit()}
	for _, id := range s.Running() {
		require.NoError(s.t, s.at[id].Read(s.ctx, func(m store) {
			require.Equal(s.t, store{text: []byte(text)}, m, id)
		}))
	}
	return all
}

func (s *replicas) serve() {
	require.Equal(s.t, text, string(must(s.r.Do(s.ctx, []byte(text))).Value))
}

type (
	doFunc     func(ctx context.Context, command []byte) (machine.Result, error)
	submitFunc func(ctx context.Context, command []byte, done func(machine.Result, error)) error
)

// does overwrites a command after a call that has timed out, and returns the result of another call.
func (s *replicas) does(do doFunc) any {
	whileHeld(func(callback func()) { s.r.Node().Post(callback) }, func() {
		command := []byte(text)
		_, err := do(s.briefly(), command)
		require.ErrorIs(s.t, err, machine.ErrUnknown)
		overwrite(command)
	})
	return must(do(s.ctx, []byte(text)))
}

// submits overwrites a command before its broadcast, and returns its result.
func (s *replicas) submits(submit submitFunc) any {
	ended := make(chan machine.Result, 1)
	whileHeld(func(callback func()) { s.r.Node().Post(callback) }, func() {
		command := []byte(text)
		done := func(r machine.Result, err error) { ended <- must(r, err) }
		require.NoError(s.t, submit(s.ctx, command, done))
		overwrite(command)
	})
	return <-ended
}

func (s *replicas) inTerm(job func(*machine.Term) any) (result any) {
	require.NoError(s.t, s.r.Lead(s.ctx, func(_ context.Context, term *machine.Term) error {
		result = job(term)
		return nil
	}))
	return result
}

var replicaTrials = map[string]func(s *replicas) any{
	"machine.Config.Node":    func(s *replicas) any { return take(&s.given) },
	"machine.Replica.Do":     func(s *replicas) any { return s.does(s.r.Do) },
	"machine.Replica.Submit": func(s *replicas) any { return s.submits(s.r.Submit) },
	"machine.Term.Do": func(s *replicas) any {
		return s.inTerm(func(term *machine.Term) any { return s.does(term.Do) })
	},
	"machine.Term.Submit": func(s *replicas) any {
		return s.inTerm(func(term *machine.Term) any { return s.submits(term.Submit) })
	},
	"machine.Session.Do": func(s *replicas) any {
		session := must(s.r.Session(s.ctx))
		retried := s.does(session.Do)
		return []any{retried, must(session.Do(s.ctx, []byte(text)))}
	},
	"machine.Session.Ticket": func(s *replicas) any {
		requireOwn(s.t, must(s.r.Session(s.ctx)).Ticket)
		return nil
	},
	"machine.Replica.Resume": func(s *replicas) any {
		ticket := must(s.r.Session(s.ctx)).Ticket()
		for range 2 { // The second result is that of a retry.
			lent := bytes.Clone(ticket)
			session := must(s.r.Resume(lent))
			overwrite(lent)
			result := must(session.Do(s.ctx, []byte(text)))
			require.Equal(s.t, text, string(result.Value))
			overwrite(result)
		}
		return nil
	},
	"machine.BlockedError": func(s *replicas) any {
		block := func(callback func()) {
			_ = s.r.Submit(s.ctx, []byte(text), func(machine.Result, error) { callback() })
		}
		whileHeld(block, func() {
			<-time.After(3 * time.Second) // The watch needs two looks, a Patience apart.
			requireOwn(s.t, func() []*machine.BlockedError {
				blocked := must(s.r.Status(s.ctx)).Blocked
				require.NotNil(s.t, blocked)
				return []*machine.BlockedError{blocked}
			})
		})
		return nil
	},
}

func TestAReplicaSharesNothing(t *testing.T) {
	for name, call := range replicaTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s := openReplicas(t, nodetest.Config{})
				s.serve()
				try(t, s, call)
			})
		})
	}
}

func TestAProcessWithoutAReplicaSharesNoError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openReplicas(t, withRoles)
		requireOwn(t, func() []error {
			_, ofDo := s.r.Do(s.ctx, nil)
			_, ofStatus := s.r.Status(s.ctx)
			_, ofBackup := s.r.Backup(s.ctx, nil)
			_, ofTruncate := s.r.Truncate(s.ctx)
			all := []error{
				ofDo, ofStatus, ofBackup, ofTruncate,
				s.r.Read(s.ctx, nil), s.r.Wait(s.ctx, tob.Position{}), s.r.Lead(s.ctx, nil),
			}
			for _, err := range all {
				require.ErrorAs(t, err, new(*node.NotLearnerError))
			}
			return all
		})
	})
}
