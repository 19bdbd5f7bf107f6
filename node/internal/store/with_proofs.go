package store

import (
	"paxon/process"
	"paxon/register"
	"paxon/register/proven"
)

// provenBatch returns the batch of a record, if that is the copy of a register among liars.
func provenBatch(record process.Record) (batch register.Value, is bool) {
	c, is := record.(proven.Copy)
	if len(c.Value) == 0 { // Otherwise it has voted for another value than the last proposal.
		return c.Accept.Value, is
	}
	return c.Value, is
}
