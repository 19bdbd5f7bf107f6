package rig

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/require"
)

// The judge keeps the ledger of each instance.
func TestSuccessiveLedgersShareTheirMemory(t *testing.T) {
	const commands = 5000
	var m machine
	ledgers := make([]Ledger, commands)
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	for i := range ledgers {
		m.record("word")
		ledgers[i] = m.ledger
	}
	runtime.ReadMemStats(&after)
	require.Less(t, after.TotalAlloc-before.TotalAlloc, uint64(200*commands))
	m.ledger = ledgers[0] // As by Restore.
	m.record("other")
	require.Equal(t, Ledger("word other "), m.ledger)
	require.Equal(t, Ledger("word word "), ledgers[1])
}
