package registers_test

import (
	"cmp"
	"context"
	"io"
	"slices"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/caspaxos"
	"paxon/internal/items"
	"paxon/kv"
	"paxon/node"
	"paxon/node/nodetest"
	"paxon/process"
)

type store struct {
	*nodetest.Cluster
	at map[process.ID]*node.Registers
}

// run runs three processes that fill no holes. Each has a downlink of 2 Mbit/s.
func run(t *testing.T, test func(t *testing.T, s store)) {
	t.Helper()
	at, options := map[process.ID]*node.Registers{}, caspaxos.DefaultOptions()
	options.Limits.Fill = 0
	config := nodetest.Config{
		Bandwidth: func(process.ID) (up, down int64) { return 0, 2e6 },
		OpenRegisters: func(c node.RegistersConfig) (_ *node.Registers, err error) {
			c.Options, c.Storage.Unforced = &options, true
			at[c.Process], err = node.OpenRegisters(c)
			return at[c.Process], err
		},
	}
	synctest.Test(t, func(t *testing.T) { test(t, store{nodetest.New(t, config), at}) })
}

// stock writes values of these lengths, in the order of a list.
func (s store) stock(t *testing.T, lengths []int) {
	t.Helper()
	var keys []caspaxos.Place
	for i := range lengths {
		keys = append(keys, caspaxos.PlaceOf(strconv.Itoa(i)))
	}
	slices.SortFunc(keys, func(a, b caspaxos.Place) int { return cmp.Compare(a.At, b.At) })
	for i, key := range keys {
		_, err := s.at[2].Change(t.Context(), key.After, caspaxos.Set{Value: make([]byte, lengths[i])})
		require.NoError(t, err)
	}
}

func TestABackupEndsAtTheFirstFailure(t *testing.T) {
	run(t, func(t *testing.T, s store) {
		t.Helper()
		s.stock(t, []int{1, 1})
		calls := 0
		see := func(string, kv.Item) error { calls++; return io.ErrShortWrite }
		require.ErrorIs(t, items.Each(t.Context(), s.at[1], see), io.ErrShortWrite)
		s.Stop(2)
		s.Stop(3)
		require.ErrorContains(t, items.Each(t.Context(), s.at[1], see), "no answer from a quorum within 10s")
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		require.ErrorIs(t, items.Each(ctx, s.at[1], see), context.DeadlineExceeded)
		require.Equal(t, 1, calls)
	})
}

// A backup from a directory may lack acknowledged writes. An operator whose processes all run must get
// another advice, and that one must work.
func TestABackupOverSlowLinksAdvisesToTryAgain(t *testing.T) {
	run(t, func(t *testing.T, s store) {
		t.Helper()
		s.stock(t, []int{1, 1})
		calls := 0
		see := func(string, kv.Item) error { calls++; return nil }
		delay := func(by time.Duration) {
			for _, peer := range []process.ID{2, 3} {
				s.Delay(1, peer, by)
				s.Delay(peer, 1, by)
			}
		}
		delay(6 * time.Second) // A round trip outlasts the time-out.
		err := items.Each(t.Context(), s.at[1], see)
		require.ErrorContains(t, err, "disks or links may be slow, or this one lags: try again")
		require.ErrorContains(t, err, "its directory, which may lack acknowledged writes")
		delay(0)
		require.NoError(t, items.Each(t.Context(), s.at[1], see))
		require.Equal(t, 2, calls)
	})
}
