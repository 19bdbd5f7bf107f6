//go:build long

package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"paxon/examples/internal/trio"
	"paxon/machine"
	"paxon/register"
)

// The processes commit after about two batches. A kill would otherwise hardly ever hit a commit.
func TestMain(m *testing.M) { trio.Main(m, func() { os.Exit(run(4)) }) }

const (
	funds = 1_000_000
	kills = 18
)

// payer is a client that pays 1 to the shop again and again, from an account that only it uses.
type payer struct {
	name, ticket string
	paid         uint64 // The transfers that have an answer.
}

// pay sends one transfer to one process after the other, with the same ticket, until one answers.
func (p *payer) pay(ctx context.Context, all [3]*trio.Process) error {
	for try := p.paid; ; try++ {
		var a answer
		status, err := all[try%3].Call("POST /commands?ticket="+p.ticket, "transfer "+p.name+" shop 1", &a)
		if (status == 0 || status >= http.StatusServiceUnavailable) && ctx.Err() == nil {
			continue
		}
		if err != nil {
			return err
		}
		p.paid, p.ticket = p.paid+1, a.Ticket
		if want := fmt.Sprint(funds - p.paid); a.Result != want {
			return fmt.Errorf("transfer %d of %s returns %q: expected %s", p.paid, p.name, a.Result, want)
		}
		return nil
	}
}

// run pays until stop is closed. It reports a payment if the test waits for one.
func (p *payer) run(ctx context.Context, all [3]*trio.Process, paid chan<- bool, stop <-chan bool) error {
	for {
		if err := p.pay(ctx, all); err != nil {
			return err
		}
		select {
		case <-stop:
			return nil
		case paid <- true:
		default:
		}
	}
}

// agree wants each transfer that has an answer exactly once, at each process.
func agree(t *testing.T, all [3]*trio.Process, payers []*payer) {
	t.Helper()
	want := map[string]uint64{}
	for _, p := range payers {
		want[p.name] = funds - p.paid
		want["shop"] += p.paid
	}
	for _, at := range all {
		for name, balance := range want {
			came := trio.Must[account](at, "GET /accounts/"+name, "")
			require.Equal(t, account{Balance: balance}, came, "%s at %v", name, at.Config.Process)
		}
	}
}

func openAccounts(at *trio.Process) (payers []*payer) {
	trio.Must[answer](at, "POST /commands", "open shop")
	for i := range 8 {
		p := &payer{name: fmt.Sprint("payer", i), ticket: trio.Must[answer](at, "POST /sessions", "").Ticket}
		trio.Must[answer](at, "POST /commands", "open "+p.name)
		trio.Must[answer](at, "POST /commands", fmt.Sprint("deposit ", p.name, " ", funds))
		payers = append(payers, p)
	}
	return payers
}

func fetched(p *trio.Process) bool {
	return trio.Must[machine.Status](p, "GET /status", "").Fetched > 0
}

// restart kills a process, and starts it again.
func restart(t *testing.T, victim *trio.Process) {
	t.Helper()
	victim.Kill()
	victim.Start()
	trio.Must[account](victim, "GET /accounts/shop", "") // It has caught up.
	require.False(t, fetched(victim), "the process must go on from its own database")
}

// TestKillUnderWrites finds a mark in a second transaction, and a Sync that does not commit.
func TestKillUnderWrites(t *testing.T) {
	all := trio.Start(t)
	payers := openAccounts(all[0])
	clients, ctx := errgroup.WithContext(t.Context())
	paid, stop := make(chan bool), make(chan bool)
	for _, p := range payers {
		clients.Go(func() error { return p.run(ctx, all, paid, stop) })
	}
	for kill := range kills {
		for range 20 + kill {
			select {
			case <-paid:
			case <-ctx.Done():
				require.NoError(t, clients.Wait())
			}
		}
		restart(t, all[kill%3])
	}
	close(stop)
	require.NoError(t, clients.Wait())
	agree(t, all, payers)

	// A truncation calls Sync. Of two single payments, at most one commits without that.
	for range 2 {
		require.NoError(t, payers[0].pay(t.Context(), all))
		agree(t, all, payers)
		trio.Must[register.Instance](all[0], "POST /truncate", "")
		restart(t, all[0])
	}
	agree(t, all, payers)
}

func TestADiscardedStateComesBack(t *testing.T) {
	all := trio.Start(t)
	payers := openAccounts(all[0])
	agree(t, all, payers)
	for _, p := range all {
		trio.Must[register.Instance](p, "POST /truncate", "")
	}
	lost := all[2]
	require.NoError(t, lost.End())
	require.NoError(t, os.Remove(lost.Config.Dir+".db"))
	require.NoError(t, os.RemoveAll(filepath.Join(lost.Config.Dir, "machine")))
	lost.Start()
	agree(t, all, payers)
	require.True(t, fetched(lost))
	lost.Kill()
	lost.Start()
	for range all {
		require.NoError(t, payers[0].pay(t.Context(), all))
	}
	agree(t, all, payers)
}
