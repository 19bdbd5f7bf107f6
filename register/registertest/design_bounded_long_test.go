//go:build long

package registertest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/conformance"
	"paxon/internal/tooling/stage"
	"paxon/process"
	"paxon/register"
	"paxon/register/registertest"
	"paxon/retransmit"
	"paxon/seasons"
)

// mostWaiting is so small that most runs reach it.
const mostWaiting = 2

// bounded is registers that reject a request while many Puts wait, as process.Outbox.Len advises.
type bounded struct {
	register.Array
	store *countingStore
}

func (b bounded) Receive(from process.ID, m register.Message) bool {
	switch m.(type) {
	case register.Read, register.Write:
		if b.store.waiting >= mostWaiting {
			return false
		}
	}
	return b.Array.Receive(from, m)
}

// countingStore counts the Puts that are not durable yet.
type countingStore struct {
	process.Store
	waiting int
	leaks   bool // A mistake: the count never falls.
}

func (c *countingStore) Put(space process.Space, key uint64, r process.Record, done func()) {
	c.waiting++
	c.Store.Put(space, key, r, func() {
		if !c.leaks {
			c.waiting--
		}
		if done != nil {
			done()
		}
	})
}

// hesitant is registers that reject their first request, while no disk or timer has anything to do.
type hesitant struct {
	register.Array
	warm bool
}

func (h *hesitant) Receive(from process.ID, m register.Message) bool {
	if _, is := m.(register.Read); is && !h.warm {
		h.warm = true
		return false
	}
	return h.Array.Receive(from, m)
}

func checkBounded(leaks bool) error {
	return checkWrapped(func(store *countingStore, inner register.Array) register.Array {
		store.leaks = leaks
		return bounded{inner, store}
	})
}

func checkWrapped(wrap func(store *countingStore, inner register.Array) register.Array) error {
	v := seasons.Paxos()
	regular := v.Registers
	v.Registers = func(
		h seasons.Host, net retransmit.Net[register.Message], c register.Config,
	) register.Array {
		store := &countingStore{Store: h.Store}
		h.Store = store
		return wrap(store, regular(h, net, c))
	}
	a := registertest.Assumptions(v, 3, 0)
	a.Seeds = 50
	a.Layers = []string{conformance.Script, conformance.Seeds, conformance.Attempts, conformance.Persistence}
	return registertest.Check(registertest.Of(v), a)
}

func TestRegistersMayRejectWhileTheirDiskIsBusy(t *testing.T) {
	t.Parallel()
	require.NoError(t, checkBounded(false))
}

func TestRegistersMayNotRejectForEver(t *testing.T) {
	t.Parallel()
	require.Contains(t, conformance.Properties(checkBounded(true)), stage.Progress)
}

func TestRegistersMayRejectOnce(t *testing.T) {
	t.Parallel()
	require.NoError(t, checkWrapped(func(_ *countingStore, inner register.Array) register.Array {
		return &hesitant{Array: inner}
	}))
}
