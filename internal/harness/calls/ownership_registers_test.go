package calls_test

import (
	"context"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/node"
	"paxon/node/backup"
	"paxon/node/nodetest"
	"paxon/process"
)

const key = "key"

// registers is a cluster of CASPaxos. The trials call p1.
type registers struct {
	cluster
	at    map[process.ID]*node.Registers
	r     *node.Registers
	given node.RegistersConfig // What p1 was opened with.
}

func (s *registers) view() any {
	s.settle()
	var all []any
	for _, id := range []process.ID{1, 2} {
		r := s.at[id]
		all = append(all, r.Config(), must(r.Configuration(s.ctx)), must(r.Read(s.ctx, key)))
	}
	return all
}

func (s *registers) serve() { must(s.r.Change(s.ctx, key, caspaxos.Set{Value: []byte(text)})) }

func (s *registers) hold(during func()) {
	whileHeld(func(callback func()) {
		_ = s.r.Submit(s.ctx, key, nil, func(caspaxos.Outcome) { callback() })
	}, during)
}

// changes overwrites each built-in change after a call that has not seen its outcome. The key must then have
// the wanted value.
func (s *registers) changes(want string, begin func(caspaxos.Change)) {
	for i := range 8 {
		must(s.r.Change(s.ctx, key, caspaxos.Delete{}))
		value := []byte(text)
		change := []caspaxos.Change{
			caspaxos.Set{Value: value},
			&caspaxos.Set{Value: value},
			caspaxos.Initialise{Value: value},
			&caspaxos.Initialise{Value: value},
			caspaxos.Append{Value: value},
			&caspaxos.Append{Value: value},
			caspaxos.CompareAndSet{Value: value},
			&caspaxos.CompareAndSet{Value: value},
		}[i]
		s.hold(func() {
			begin(change)
			overwrite(change)
		})
		after := must(s.r.Change(s.ctx, key, caspaxos.Read{})) // A plain read may overtake the change.
		require.Equal(s.t, want, string(after.State.Value), "%T", change)
	}
}

func addressOfSpare() map[process.ID]string { return map[process.ID]string{4: nodetest.Address(4)} }

// adds overwrites a list with p4 and its address, after a call that has timed out. The address must arrive.
func (s *registers) adds(edit func(ctx context.Context, ids []process.ID, at map[process.ID]string) error) {
	ids, addresses := []process.ID{1, 2, 3, 4}, addressOfSpare()
	s.hold(func() {
		require.ErrorIs(s.t, edit(s.briefly(), ids, addresses), context.DeadlineExceeded)
		overwrite(ids, addresses)
	})
	s.settle()
	spare := caspaxos.Address{Process: 4, At: nodetest.Address(4)}
	require.Contains(s.t, must(s.r.Configuration(s.ctx)).Addresses, spare)
}

var registersTrials = map[string]func(s *registers) any{
	"node.Registers.Config":        func(s *registers) any { return s.r.Config() },
	"node.RegistersConfig.Peers":   func(s *registers) any { return take(&s.given) },
	"node.Registers.Configuration": func(s *registers) any { return must(s.r.Configuration(s.ctx)) },
	"node.Registers.Status":        func(s *registers) any { return must(s.r.Status(s.ctx)) },
	"node.Registers.Vitals":        func(s *registers) any { return s.r.Vitals() },
	"node.Registers.Addr":          func(s *registers) any { return s.r.Addr() },
	"node.Registers.PeerLinks": func(s *registers) any {
		peers, _ := s.r.PeerLinks()
		return peers
	},

	"node.Registers.Read": func(s *registers) any { return must(s.r.Read(s.ctx, key)) },
	"node.Registers.List": func(s *registers) any {
		keys, _, err := s.r.List(s.ctx, caspaxos.Place{}, 1<<10)
		require.NotEmpty(s.t, keys)
		return must(keys, err)
	},
	"node.Registers.Watch": func(s *registers) any {
		seen := make(chan caspaxos.State, 1)
		s.r.Watch(func(_ string, state caspaxos.State) {
			if len(seen) == 0 {
				seen <- state
			}
		})
		return <-seen
	},
	"node.Registers.Change": func(s *registers) any {
		s.changes("", func(c caspaxos.Change) { // A change is not applied after its context has ended.
			_, err := s.r.Change(s.briefly(), key, c)
			require.ErrorIs(s.t, err, context.DeadlineExceeded)
		})
		var given []any
		outcome := must(s.r.Change(s.ctx, key, caspaxos.Func(func(state caspaxos.State) caspaxos.Next {
			next := caspaxos.Next{Changes: true, Exists: true, Value: []byte(text)}
			given = append(given, state, next)
			return next
		})))
		return append(given, outcome)
	},
	"node.Registers.Begin": func(s *registers) any {
		s.changes(text, func(c caspaxos.Change) { s.r.Begin(s.ctx, key, c) })
		return must(s.r.Begin(s.ctx, key, nil)())
	},
	"node.Registers.Submit": func(s *registers) any {
		ended := make(chan caspaxos.Outcome, 8)
		s.changes(text, func(c caspaxos.Change) {
			require.NoError(s.t, s.r.Submit(s.ctx, key, c, func(o caspaxos.Outcome) { ended <- o }))
		})
		return <-ended
	},

	"node.Registers.Edit": func(s *registers) any {
		s.adds(func(ctx context.Context, ids []process.ID, at map[process.ID]string) error {
			_, err := s.r.Edit(ctx, node.Edit{Propose: ids, Addresses: at})
			return err
		})
		return must(s.r.Edit(s.ctx, node.Edit{Propose: []process.ID{2}}))
	},
	"node.Registers.Reconfigure": func(s *registers) any {
		s.adds(s.r.Reconfigure)
		return nil
	},
	"node.Registers.ReconfigureProposers": func(s *registers) any {
		s.adds(s.r.ReconfigureProposers)
		return nil
	},

	"node.Registers.Error": func(s *registers) any {
		return s.r.Error(caspaxos.Outcome{Status: caspaxos.NotMember})
	},
	"node.NotMemberError": func(s *registers) any {
		must(s.r.Edit(s.ctx, node.Edit{Abstain: []process.ID{3}}))
		s.settle()
		_, ofRead := s.at[3].Read(s.ctx, key)
		_, ofEdit := s.at[3].Edit(s.ctx, node.Edit{Propose: []process.ID{3}})
		all := []error{ofRead, ofEdit, s.at[3].Ready(s.ctx)}
		for _, err := range all {
			require.ErrorAs(s.t, err, new(*node.NotMemberError))
		}
		return all
	},
	"node.UnledError": func(s *registers) any {
		_, err := s.r.Edit(s.ctx, node.Edit{
			Propose: []process.ID{4}, Abstain: []process.ID{1, 2, 3}, Addresses: addressOfSpare(),
		})
		require.ErrorAs(s.t, err, new(*node.UnledError))
		return err
	},

	"node.Survivor.Items": func(s *registers) any {
		must(s.at[3].Change(s.ctx, key, caspaxos.Set{Value: []byte(text)}))
		survivor := s.survivor(3)
		defer s.Start(3)
		defer survivor.Close()
		requireOwn(s.t, func() []backup.Item { return must(survivor.Items()) })
		return nil
	},
}

func TestRegistersShareNothing(t *testing.T) {
	for name, call := range registersTrials {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			synctest.Test(t, func(t *testing.T) {
				s, config := &registers{at: map[process.ID]*node.Registers{}}, withTCPAddress
				config.Spares = 1
				config.OpenRegisters = func(c node.RegistersConfig) (_ *node.Registers, err error) {
					c.Options = new(caspaxos.DefaultOptions())
					c.Prepare = caspaxos.Quorums{Among: []process.ID{1, 2, 3}, Least: 2}
					c.Accept = caspaxos.Quorums{Among: []process.ID{1, 2, 3}, Least: 2}
					if c.Process == 1 {
						s.given = c
					}
					s.at[c.Process], err = node.OpenRegisters(c)
					return s.at[c.Process], err
				}
				s.cluster = newCluster(t, config)
				s.r = s.at[1]
				s.serve()
				try(t, s, call)
			})
		})
	}
}
