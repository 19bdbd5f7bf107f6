//go:build long

package main

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/examples/internal/trio"
)

func TestABackupRestoresAccountsAndTickets(t *testing.T) {
	all := trio.Start(t)
	payers := openAccounts(all[0])
	payAll := func() {
		for _, p := range payers {
			require.NoError(t, p.pay(t.Context(), all))
		}
	}
	payAll()
	all = trio.Restored(t, all)
	agree(t, all, payers)
	payAll()
	agree(t, all, payers)
}
