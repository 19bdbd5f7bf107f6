package node

import (
	"fmt"

	"paxon/internal/rows"
	"paxon/node/memory"
	"paxon/seasons"
	"paxon/seasons/table"
)

// rowTable is the attachment of a variant in which a table of counters decides. The table is one segment.
type rowTable struct {
	segments
	watched *rows.Watched // Nil until the parts are built.
}

func (t *rowTable) host(h *seasons.Host, _ *seasons.Variant) error {
	r, err := rows.New(t.set, t.node.id)
	if err != nil {
		return AtKey("memory", err)
	}
	t.watched = r.Watching(t.node.inbox.Post)
	h.Rows = t.watched
	return nil
}

func (t *rowTable) close() error {
	if t.watched != nil {
		t.watched.Close()
	}
	return t.segments.close()
}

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
