package table_test

import (
	"paxon/process"
	"paxon/seasons/table"
)

// skipping counts the stores by which a process gives up entries that it has not released.
type skipping struct {
	process.WatchedRows
	skips *int
}

func (s skipping) Store(counter int, v uint64) {
	if counter == table.First && v > s.Load(s.Self(), table.Released) {
		*s.skips++
	}
	s.WatchedRows.Store(counter, v)
}
