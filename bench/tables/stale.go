package tables

import (
	"fmt"
	"math"
	"slices"
	"time"
)

// staleError reports a value that a linearizable store cannot have answered.
type staleError struct{ Key, Came string }

func (e *staleError) Error() string {
	return fmt.Sprintf("a read of %s returned %s: a linearizable store does not", e.Key, e.Came)
}

// event is a read or a write of a record.
type event struct {
	record       uint64
	write, known bool   // Known says that a read found a value of this run.
	number       uint64 // Of the write, or of the write whose value was read.
	begun, ended time.Duration
}

// check returns an error if a read has returned a value that was never written, was written only after the
// read, or was overwritten before it. A value is overwritten once another write of the record has begun
// after the end of its own, and has ended. Values from before the run count as written at its begin.
func check(run uint64, clients []driven) error {
	records := map[uint64][]event{}
	for _, c := range clients {
		for _, e := range c.events {
			records[e.record] = append(records[e.record], e)
		}
	}
	for record, events := range records {
		if came := checkRecord(events); came != "" {
			return fmt.Errorf("run %x: %w", run, &staleError{KeyOf(record), came})
		}
	}
	return nil
}

// checkRecord returns what is wrong with the events of one record, or nothing.
func checkRecord(events []event) string {
	writes := map[uint64]event{}
	var ended []event // Writes by their end. Each begins at the latest begin of those up to it.
	for _, e := range events {
		if e.write {
			writes[e.number] = e
			ended = append(ended, e)
		}
	}
	slices.SortFunc(ended, func(a, b event) int { return int(a.ended - b.ended) })
	for i := range ended[min(1, len(ended)):] {
		ended[i+1].begun = max(ended[i+1].begun, ended[i].begun)
	}
	for _, e := range events {
		if e.write {
			continue
		}
		of := event{begun: math.MinInt64, ended: 0}
		if e.known {
			var is bool
			if of, is = writes[e.number]; !is {
				return "a value that was never written"
			}
		}
		if of.begun > e.ended {
			return "a value that was written later"
		}
		// The writes that ended before the read began.
		before, _ := slices.BinarySearchFunc(ended, e.begun, func(w event, begun time.Duration) int {
			return int(w.ended - begun)
		})
		if before > 0 && ended[before-1].begun > of.ended {
			return "a value that was overwritten before"
		}
	}
	return ""
}
