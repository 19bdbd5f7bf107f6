package tables

import (
	"cmp"
	"fmt"
)

// distribution returns the distribution of a workload: the one that is configured, or its own.
func (r *runner) distribution(name string) string {
	return cmp.Or(r.Distribution, workloadOf(name).distribution)
}

func (r *runner) workloadTitle(name string) string {
	return fmt.Sprintf("YCSB's workload %s: %s of %d bytes, %d records, %s", name, workloadOf(name).title(),
		r.Size, r.Keys, r.distribution(name))
}

func howWorkloads() []string {
	return []string{
		"each write is forced; all stores on one disk, in turn; others idle meanwhile",
		"one load for all stores: clients in a loop at the first member, each with a connection, and with " +
			"etcd ten on one; a record is one value, and an update writes all of it",
		"checked: no read returned a value that was overwritten before it began, or never written",
	}
}
