//go:build long

package draws

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"paxon/bench"
	"paxon/bench/internal/identities"
)

// The flags of short give each measurement shortTime.
const (
	short     = " --duration 20ms --warm-up 0s --repeat 1"
	shortTime = 20 * time.Millisecond
)

// cell is a value of a table or of a figure, as its JSON has it.
type cell struct {
	bench.Spread
	Values   []float64      `json:"values"`
	Note     string         `json:"note"`
	Measured *bench.Setting `json:"measured"`
}

// values runs a table or a figure. Each cell is the median of its values, and the text shows it.
func (p programs) values(t *testing.T, dir, flags string) (cells []cell) {
	t.Helper()
	text := p.bench(t, dir, strings.Fields("--dir . --json json --plots . "+flags)...)
	for line := range strings.Lines(read(t, dir, "json")) {
		var c cell
		require.NoError(t, json.Unmarshal([]byte(line), &c))
		if len(c.Values) == 0 {
			continue
		}
		assert.Equal(t, bench.SpreadOf(c.Values), c.Spread, line)
		shows := func(word string) bool { return identities.Shows(strings.TrimSuffix(word, ","), c.Median) }
		assert.True(t, slices.ContainsFunc(strings.Fields(text), shows), "%g is not in\n%s", c.Median, text)
		cells = append(cells, c)
	}
	require.NotEmpty(t, cells)
	return cells
}

// drawnAll checks that the pictures in a directory have the cells.
func drawnAll(t *testing.T, dir string, cells []cell) {
	t.Helper()
	csv := strings.Join(slices.Collect(maps.Values(pictures(t, dir))), "\n")
	for _, c := range cells {
		assert.True(t, c.Note != "" || c.Median == 0 || identities.Drawn(csv, c.Median), "%g", c.Median)
	}
}

// seasons holds the repetitions in the table's journal to the identities, and finds each cell among them.
func (p programs) seasons(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	cells := p.values(t, dir, "--table seasons --resume journal"+short)
	drawnAll(t, dir, cells)
	row := []bench.Setting{ // The measurements of a row, in their order.
		{Outstanding: 1024},
		{Outstanding: 8192},
		{Outstanding: 1},
		{Outstanding: 1, Fault: bench.KillNow},
		{Outstanding: 1, Fault: bench.CrashLoop},
		{Outstanding: 1, Fault: bench.LostMajority},
	}
	var figures []float64
	for i, r := range repetitionsOf(t, read(t, dir, "journal")) {
		s := row[i%len(row)]
		s.Processes, s.At, s.Size = 3, bench.AtLeader, 128
		scene := identities.Scene{Duration: shortTime, Client: s.Fault != ""}
		assert.NoError(t, identities.CheckRepetition(scene, s, r), "measurement %d", i+1)
		figures = append(figures, r.PerSecond, r.P50*1e3, r.Packets, r.Forces)
		if r.Outage != nil {
			figures = append(figures, r.Outage.After.Gap.Seconds*1e3)
		}
	}
	for _, c := range cells {
		assert.Subset(t, figures, c.Values)
	}
}

// memory checks the values of a table that keeps no repetitions.
func (p programs) memory(t *testing.T) {
	t.Helper()
	p.values(t, t.TempDir(), "--table memory"+short)
}

// repetitionsOf reads the journal of a table.
func repetitionsOf(t *testing.T, journal string) (all []bench.Repetition) {
	t.Helper()
	for line := range strings.Lines(journal) {
		if !strings.HasPrefix(line, `{"measurement`) {
			continue
		}
		var entry map[string]struct{ Repetition bench.Repetition }
		require.NoError(t, json.Unmarshal([]byte(line), &entry))
		for _, saved := range entry {
			all = append(all, saved.Repetition)
		}
	}
	return all
}

// figure checks the values of a figure. A figure keeps no repetitions, so the test measures its first point
// once more as a draw.
func (p programs) figure(t *testing.T) {
	t.Helper()
	dir := t.TempDir()
	cells := p.values(t, dir, "--figure 23a --scale machine --processes 3"+short)
	drawnAll(t, dir, cells)
	s := *cells[0].Measured
	d := &draw{seed: 1, asked: s, scene: identities.Scene{Duration: shortTime}}
	d.add("--variant %s --processes %d --at %s --size %d --outstanding %d --fsync on"+short,
		s.Variant, s.Processes, s.At, s.Size, s.Outstanding)
	p.hold(t, d)
}
