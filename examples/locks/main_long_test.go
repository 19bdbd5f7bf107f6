//go:build long

package main

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/examples/internal/trio"
)

// TestKilledUnderLoad kills each process in turn, and then all, while clients compete.
func TestKilledUnderLoad(t *testing.T) {
	all := trio.Start(t)
	group, ctx := errgroup.WithContext(t.Context())
	granted, stop := make(chan struct{}), make(chan struct{})
	var contenders []*contender
	for i := range uint64(4) {
		c := &contender{all: all, random: rand.New(rand.NewPCG(1, i)), name: fmt.Sprint("c", i)}
		c.ticket = trio.Must[answer](all[i%3], "POST /sessions", "").Ticket
		contenders = append(contenders, c)
		group.Go(func() error { return c.run(ctx, granted, stop) })
	}
	progress := func() {
		for range 10 {
			select {
			case <-granted:
			case <-ctx.Done():
			}
		}
	}
	for _, victims := range [][]*trio.Process{all[:1], all[1:2], all[2:], all[:]} {
		progress()
		for _, p := range victims {
			p.Kill()
		}
		if len(victims) == 1 {
			progress()
		}
		for _, p := range victims {
			p.Start()
		}
	}
	progress()
	close(stop)
	require.NoError(t, group.Wait())

	var changes []change
	for _, c := range contenders {
		changes = append(changes, c.changes...)
	}
	held := replay(t, changes)
	for _, p := range all {
		require.Equal(t, held, trio.Must[lock](p, "GET /locks/door", ""))
	}
	other := "POST /locks/other/acquire?owner=a&ticket="
	for _, wrong := range []string{"", "zz", contenders[0].ticket + "&fence=x"} {
		status, err := all[0].Call(other+wrong, "", nil)
		require.Equal(t, http.StatusBadRequest, status, err)
	}
	last := trio.Must[answer](all[0], other+contenders[0].ticket, "")
	for _, spent := range []string{contenders[0].ticket + "&version=1", "1-0000000000000002-1"} {
		status, err := all[1].Call(other+spent, "", nil)
		require.Equal(t, http.StatusConflict, status, err)
	}
	require.EqualValues(t, len(changes)+1, last.Lock.Fence, "LK1: each change was answered")
}

func TestABackupRestoresLocksAndTickets(t *testing.T) {
	all := trio.Start(t)
	acquire := "POST /locks/door/acquire?owner=ann&ticket="
	acquire += trio.Must[answer](all[0], "POST /sessions", "").Ticket
	granted := trio.Must[answer](all[0], acquire, "")
	all = trio.Restored(t, all)
	for _, p := range all {
		require.Equal(t, lock{Owner: "ann", Fence: 1, Version: 1}, trio.Must[lock](p, "GET /locks/door", ""))
	}
	require.Equal(t, granted, trio.Must[answer](all[2], acquire, ""), "LK1")
	next := trio.Must[answer](all[1], "POST /locks/gate/acquire?owner=ann&ticket="+granted.Ticket, "")
	require.Greater(t, next.Lock.Fence, uint64(1<<50), "LK2: the old cluster may have counted on")
}
