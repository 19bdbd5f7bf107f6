package kvtest

import (
	"context"
	"strconv"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/kv"
)

// runTransactor checks the further properties of a kv.Transactor.
func runTransactor(t *testing.T, open func(t *testing.T) kv.Engine) {
	t.Helper()
	for _, property := range []struct {
		name  string
		check func(*testing.T, kv.Transactor)
	}{
		{"KE2 Same of ChangeAll", sameOfAll},
		{"KE7 Context of ChangeAll", contextsOfAll},
		{"KE9 Together", together},
		{"KE11 Pipeline", pipeline},
	} {
		t.Run(property.name, func(t *testing.T) { property.check(t, open(t).(kv.Transactor)) })
	}
}

func number(item kv.Item) int {
	n, _ := strconv.Atoi(string(item.Value)) // 0 if there is no item.
	return n
}

func numbered(n int) kv.Item { return kv.Item{Exists: true, Value: []byte(strconv.Itoa(n))} }

// putAll returns a change that puts some items, whatever the keys had.
func putAll(next ...kv.Item) func([]kv.Item) ([]kv.Item, any) {
	return func([]kv.Item) ([]kv.Item, any) { return next, nil }
}

func contextsOfAll(t *testing.T, e kv.Transactor) {
	t.Helper()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	_, _, err := e.ChangeAll(ctx, []string{"a", "b"}, putAll(numbered(1), numbered(2)))
	require.ErrorIs(t, err, context.Canceled)
	_, _, err = e.ChangeAll(ctx, []string{"a", "b"}, nil)
	require.ErrorIs(t, err, context.Canceled)
	assert.False(t, read(t, e, "a").Exists)
}

func sameOfAll(t *testing.T, e kv.Transactor) {
	t.Helper()
	keys := []string{"a", "b", "a"}
	was, _, err := e.ChangeAll(t.Context(), keys, putAll(numbered(1), numbered(2), numbered(3)))
	require.NoError(t, err)
	assert.Equal(t, was[0], was[2], "a key that repeats")
	assert.Equal(t, 3, number(was[0]), "its last change")

	is, _, err := e.ChangeAll(t.Context(), keys, putAll())
	require.NoError(t, err)
	assert.Equal(t, was, is, "no items")

	is, _, err = e.ChangeAll(t.Context(), keys, func(items []kv.Item) ([]kv.Item, any) {
		items[0] = kv.Item{}
		return items, nil
	})
	require.NoError(t, err)
	assert.False(t, is[2].Exists, "a key that is deleted, and then returned as given")
	assert.Greater(t, is[2].Version, was[2].Version)
	assert.Equal(t, was[1], is[1], "an item as given")
}

// whileReading calls look again and again, on goroutines of its own, until write has returned.
func whileReading(t *testing.T, look func() bool, write func()) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	var readers sync.WaitGroup
	defer readers.Wait()
	defer stop()
	for range 2 {
		readers.Go(func() {
			for ctx.Err() == nil && look() {
			}
		})
	}
	write()
}

// together moves amounts between accounts, and counts the transfers of each account in a further key.
func together(t *testing.T, e kv.Transactor) {
	t.Helper()
	const clients, each = 4, 25
	accounts := []string{"a", "b", "c", "d"}
	balanced := func() bool {
		items, _, err := e.ChangeAll(t.Context(), accounts, nil)
		sum := 0
		for _, item := range items {
			sum += number(item)
		}
		return assert.NoError(t, err) && assert.Zero(t, sum, "the sum of all accounts")
	}
	transfer := func(items []kv.Item) ([]kv.Item, any) {
		from, to, count := number(items[0]), number(items[1]), number(items[2])
		return []kv.Item{numbered(from - count), numbered(to + count), numbered(count + 1)}, count
	}
	whileReading(t, balanced, func() {
		var writers sync.WaitGroup
		for client := range clients {
			writers.Go(func() {
				for i := range each {
					keys := []string{accounts[client], accounts[(client+1+i%3)%4], "of " + accounts[client]}
					_, count, err := e.ChangeAll(t.Context(), keys, transfer)
					if !assert.NoError(t, err) || !assert.Equal(t, i, count, "the transfers before") {
						return
					}
				}
			})
		}
		writers.Wait()
	})
	balanced()
}

// pipeline raises x and then flag in one pipeline, while other callers change x. The first step may be
// retried, and the second one never has a conflict.
func pipeline(t *testing.T, e kv.Transactor) {
	t.Helper()
	const rounds = 30
	inOrder := func() bool {
		items, _, err := e.ChangeAll(t.Context(), []string{"flag", "x"}, nil)
		if !assert.NoError(t, err) || !assert.LessOrEqual(t, number(items[0]), number(items[1]), "flag, x") {
			return false
		}
		_, _, err = e.Change(t.Context(), "x", func(x kv.Item) (kv.Item, any) {
			return numbered(number(x)), nil
		})
		return assert.NoError(t, err)
	}
	whileReading(t, inOrder, func() {
		for round := 1; round <= rounds; round++ {
			outcomes, err := e.BeginAll(t.Context(), []kv.Step{
				kv.StepOf("x", count),
				{Keys: []string{"flag"}, Change: putAll(numbered(round)), Blind: true},
				{Keys: []string{"flag", "x"}},
			})()
			require.NoError(t, err)
			assert.Equal(t, round, outcomes[0].Result)
			assert.Equal(t, outcomes[1].Items[0], outcomes[2].Items[0], "a read after a step")
			assert.Equal(t, round, number(outcomes[2].Items[1]))
		}
	})
}
