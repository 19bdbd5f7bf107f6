package machinetest_test

import (
	"bytes"
	"encoding/gob"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// recent keeps the last 100 commands, and counts all.
type recent struct {
	Lines []string
	Total int
}

func (m *recent) Apply(c machine.Command) []byte {
	m.Lines = append(m.Lines[max(0, len(m.Lines)-99):], string(c.Bytes))
	m.Total++
	return fmt.Appendf(nil, "%d, the oldest is %q", m.Total, m.Lines[0])
}

func (m *recent) Snapshot() (machine.Snapshot, error) {
	copied := recent{slices.Clone(m.Lines), m.Total} // Apply goes on while the copy is written.
	return func(w io.Writer) error { return gob.NewEncoder(w).Encode(copied) }, nil
}

func (m *recent) Restore(r io.Reader) error {
	*m = recent{} // Gob leaves a field unchanged if the snapshot has its zero value.
	return gob.NewDecoder(r).Decode(m)
}

func TestRecent(t *testing.T) {
	large := bytes.Repeat([]byte("x"), 100_000)
	commands := [][]byte{[]byte("\xff"), []byte("one"), {}, large, []byte("two")}
	empty := func() machine.Machine { return &recent{} }
	if err := machinetest.CheckMachine(empty, commands); err != nil {
		t.Fatal(err)
	}
}

// TestTheManualShowsThisFile compares the code under "Add snapshots to a program" with the code above.
func TestTheManualShowsThisFile(t *testing.T) {
	page, err := os.ReadFile("../../docs/machines.md")
	require.NoError(t, err)
	source, err := os.ReadFile("manual_test.go")
	require.NoError(t, err)
	section := regexp.MustCompile(`(?s)\n## Add snapshots to a program\n.*?\n## `).Find(page)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(section, -1)
	require.Len(t, blocks, 2)
	for _, block := range blocks {
		require.Contains(t, string(source), string(block[1]))
	}
}
