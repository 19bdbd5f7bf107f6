package store

import (
	"bytes"
	"maps"

	"paxon/process"
	"paxon/register"
)

// longValue is the length from which a value is written only once. An fsync writes a page of this size
// anyway. So a cluster with shorter batches loses little.
const longValue = 4 << 10

// loggedValues knows, by instance, the value of the newest record that a register has put. Neither an
// election nor the history then writes that value again. The values share their memory with the registers.
//
// A new leader reads and writes each open instance, and each step stores the register's copy. On a slow disk,
// those bytes would cause the next election. So if the log has the value already, the store writes only the
// rounds around it, as an amendment (storage/amendment.go). The value is written again if it is short, if its
// record is of a season's own type, or if it is in a Byzantine copy that holds two values.
type loggedValues struct {
	open      map[uint64][]byte // Those put since the start, until their instance is delivered.
	openBytes int               // The sum of their lengths.
	highest   uint64            // The highest instance that has a record.
	delivered uint64            // The last instance that was delivered since the start.
	// long has the long values until their record is forgotten. A new leader that lags also reads and
	// writes instances that are delivered here.
	long map[uint64][]byte
	// changed says that a record was put or forgotten, so what the start has found may be outdated.
	changed bool
}

func newLoggedValues() loggedValues {
	return loggedValues{open: map[uint64][]byte{}, long: map[uint64][]byte{}}
}

// BatchOfCopy returns the batch in a built-in copy of a register, and false for any other record.
func BatchOfCopy(record process.Record) (batch register.Value, isCopy bool) {
	if c, plain := record.(register.Copy); plain {
		return c.Value, true
	}
	return provenBatch(record)
}

// found notes a record that the start has read, with its value in the log.
func (v *loggedValues) found(instance uint64, record process.Record, value []byte) {
	v.highest = max(v.highest, instance)
	if !v.changed {
		v.keepIfLong(instance, record, value)
	}
}

// put notes a new record, with its value in the log.
func (v *loggedValues) put(instance uint64, record process.Record, value []byte) {
	v.changed = true
	v.highest = max(v.highest, instance)
	if instance > v.delivered {
		v.openBytes += len(value) - len(v.open[instance])
		v.open[instance] = value
	}
	delete(v.long, instance)
	v.keepIfLong(instance, record, value)
}

// keepIfLong keeps only the batch of a copy, because a register.Value never changes. A part may use the bytes
// of another record again once they are durable. They would then differ from those in the log.
func (v *loggedValues) keepIfLong(instance uint64, record process.Record, value []byte) {
	if len(value) < longValue {
		return
	}
	if batch, _ := BatchOfCopy(record); sameValue(batch, value) {
		v.long[instance] = batch
	}
}

// hasLong reports whether the record of an instance has this value, and the value is long.
func (v *loggedValues) hasLong(instance uint64, value []byte) bool {
	return sameValue(v.long[instance], value)
}

// deliver notes the delivery of an instance, and reports whether its record has the delivered batch.
func (v *loggedValues) deliver(instance uint64, batch []byte) (logged bool) {
	logged = sameValue(v.open[instance], batch) || v.hasLong(instance, batch)
	v.dropOpen(instance)
	v.delivered = instance
	return logged
}

// forget drops the values below an instance. Some may be open: a process can skip instances.
func (v *loggedValues) forget(below uint64) {
	v.changed = true
	for instance := range v.open {
		if instance < below {
			v.dropOpen(instance)
		}
	}
	maps.DeleteFunc(v.long, func(instance uint64, _ []byte) bool { return instance < below })
}

func (v *loggedValues) dropOpen(instance uint64) {
	v.openBytes -= len(v.open[instance])
	delete(v.open, instance)
}

// sameValue reports whether two values are equal and not empty. Usually they share their memory.
func sameValue(a, b []byte) bool {
	if len(a) == 0 || len(a) != len(b) {
		return false
	}
	return &a[0] == &b[0] || bytes.Equal(a, b)
}
