package node

import (
	"fmt"

	"paxon/node/memory"
	"paxon/node/rows"
	"paxon/seasons"
	"paxon/seasons/table"
)

// hasTable reports whether the segment of the configuration is a table of counters.
func (c Config) hasTable() bool {
	v, err := c.composition()
	return err == nil && v.Rows
}

// tableLayout is the largest table within a segment of a size. The result is false if its rings are too short
// for the limits.
func (c Config) tableLayout(size uint64) (memory.Layout, bool) {
	limits, ring := c.EffectiveOptions().Limits, rows.RingOf(size, len(c.Peers))
	l, err := rows.Layout(c.Cluster, c.ids(), ring)
	return l, err == nil && ring >= table.RingFor(max(limits.Payload, limits.Batch)+batchOverhead)
}

// formatTable is FormatMemory for a size that fits.
func (c Config) formatTable(segments int, size uint64) (memory.Layout, error) {
	l, _ := c.tableLayout(size)
	if segments != 1 {
		return l, &ConfigError{
			Key: "memory", Came: fmt.Sprintf("%d segments for a table", segments),
			Expected: "1: it has a row for each process",
		}
	}
	return l, c.format(l)
}

// onTable gives a host the rows of the segment.
func (n *Node) onTable(host *seasons.Host) error {
	r, err := rows.New(n.segments, n.id)
	if err != nil {
		return AtKey("memory", err)
	}
	n.rows = r.Watching(n.inbox.post)
	host.Rows = n.rows
	return nil
}
