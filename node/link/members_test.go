package link

import (
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/process"
)

// member makes a process introduce itself with an epoch and its address. It accepts all peers.
func member(r *relays, epoch uint64, change func(c *Config)) func(c *Config) {
	return func(c *Config) {
		c.Features = []string{"a", "members"}
		c.Introduce = func(process.ID) Introduction {
			return Introduction{Epoch: epoch, Address: r.addresses()[c.Self]}
		}
		c.Judge = func(process.ID, Introduction) error { return nil }
		if change != nil {
			change(c)
		}
	}
}

func TestAdmit(t *testing.T) {
	for _, away := range []process.ID{1, 2} {
		r, added := newRelays(t, 2), 3-away
		var links atomic.Pointer[host]
		old := start(t, r, away, member(r, 1, func(c *Config) {
			c.Peers = nil
			c.Admit = func(p process.ID, i Introduction) error {
				switch {
				case i.Epoch == 0 || !i.Knows("members") || i.Knows("member"):
					return errors.New("it is not newer")
				case i.Epoch > 1:
					links.Load().Add(p, i.Address)
				}
				return nil
			}
		}))
		links.Store(old)
		for epoch, reason := range []string{"it is not newer", "is not among the peers"} {
			refused := start(t, r, added, member(r, uint64(epoch), nil))
			refused.awaitLog(t, "not connected", reason)
			_, err := refused.Dial(t.Context(), away)
			require.ErrorContains(t, err, "is not among the peers")
			refused.Close()
		}
		awaitEnd(t, introduceAs(t, added, old, 1)) // A process without Config.Introduce.
		require.Empty(t, old.Stats().Peers)

		newer := start(t, r, added, member(r, 2, nil))
		newer.awaitConnected(t, away)
		old.awaitConnected(t, added)
	}
}

// Only one of the two has the other one's address, so each way of being told is tried alone.
func TestARemovedProcessIsTold(t *testing.T) {
	gone := fmt.Errorf("since epoch 2: %w", ErrRemoved)
	judge := func(process.ID, Introduction) error { return gone }
	recognize := func(process.ID, string) error { return gone }
	for name, c := range map[string]struct {
		dialer process.ID
		refuse func(c *Config)
	}{
		"Admit":                     {2, func(c *Config) { c.Peers, c.Admit = nil, judge }},
		"Judge of the acceptor":     {2, func(c *Config) { c.Judge = judge }},
		"Judge of the dialer":       {1, func(c *Config) { c.Judge = judge }},
		"Recognize of the acceptor": {2, func(c *Config) { c.Recognize = recognize }},
		"Recognize of the dialer":   {1, func(c *Config) { c.Recognize = recognize }},
	} {
		t.Run(name, func(t *testing.T) {
			r, removed := newRelays(t, 2), make(chan *RefusedError, 1<<16)
			silent := newRelays(t, 2).addresses() // These lead nowhere.
			for self, change := range map[process.ID]func(c *Config){
				1: c.refuse,
				2: func(c *Config) { c.Removed = func(err *RefusedError) { removed <- err } },
			} {
				start(t, r, self, member(r, 1, func(config *Config) {
					if self != c.dialer {
						config.Peers = silent
					}
					change(config)
				}))
			}
			err := await(t, removed, anything)
			expected := RefusedError{Peer: 1, Address: err.Address, Reason: gone.Error(), Removed: true}
			require.Equal(t, expected, *err)
		})
	}
}

func TestRequiredFeatures(t *testing.T) {
	const reason = `lacks the feature \"members\"`
	requires := func(c *Config) { c.Require = func() []string { return []string{"members"} } }
	r := newRelays(t, 2)
	p1, p2 := start(t, r, 1, requires), start(t, r, 2, nil)
	p1.awaitLog(t, "not connected", reason)
	p2.awaitLog(t, "not connected", reason)
	p2.Close()
	require.Equal(t, [2]bool{false, false}, knows(p1, 2, "members"))
	start(t, r, 2, member(r, 1, nil))
	p1.awaitConnected(t, 2)
}

// p2 has a new directory. It has never heard of p1, so it does not dial.
func TestAnAcceptorIsDisowned(t *testing.T) {
	r, disowned := newRelays(t, 2), make(chan *RefusedError, 1<<16)
	start(t, r, 1, func(c *Config) { c.Recognize = func(process.ID, string) error { return ErrUnknown } })
	start(t, r, 2, func(c *Config) {
		c.Peers, c.Admit = nil, func(process.ID, Introduction) error { return nil }
		c.Disowned = func(err *RefusedError) { disowned <- err }
	})
	require.Equal(t, ErrUnknown.Error(), await(t, disowned, anything).Reason)
}

func TestAPassivePeerMayGoWithoutAWarning(t *testing.T) {
	_, p1, p2 := pair(t, nil, nil)
	p1.StopDialing(2)
	for len(p1.log) > 0 {
		<-p1.log
	}
	p2.Close()
	line := await(t, p1.log, func(line string) bool { return strings.Contains(line, "not connected") })
	require.Contains(t, line, "level=debug")
}

// Commit bda10feb writes and reads this text.
func TestTheQuorumPrefixOfARefusal(t *testing.T) {
	l := &Links{config: Config{Quorate: func() bool { return true }}}
	refused := &RefusedError{Reason: "[quorum] " + ErrUnknown.Error()}
	require.Equal(t, refused.Reason, told(l.attest(ErrUnknown)))
	require.Error(t, l.refusedBy(refused))
	require.Equal(t, &RefusedError{Reason: ErrUnknown.Error(), Quorate: true}, refused)
}
