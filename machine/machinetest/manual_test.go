package machinetest_test

import (
	"bytes"
	"io"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// registry has the address of each service, until its lease ends.
type registry struct {
	Addresses map[string]string
	Leases    map[string]time.Time
}

func newRegistry() *registry { return &registry{map[string]string{}, map[string]time.Time{}} }

// Apply registers a service for "web 10.0.0.1:80", and looks it up for "web".
func (m *registry) Apply(c machine.Command) []byte {
	name, address, registers := strings.Cut(string(c.Bytes), " ")
	if registers {
		m.Addresses[name] = address
		m.Leases[name] = c.Time.Add(time.Minute)
	} else if c.Time.After(m.Leases[name]) {
		delete(m.Addresses, name)
		delete(m.Leases, name)
	}
	return []byte(m.Addresses[name])
}

func (m *registry) Snapshot() (machine.Snapshot, error) { return machine.StructImage(m), nil }
func (m *registry) Restore(r io.Reader) error           { return machine.RestoreStruct(m, r) }

func TestRegistry(t *testing.T) {
	large := append([]byte("db "), bytes.Repeat([]byte("x"), 100_000)...)
	commands := [][]byte{[]byte("web \xff"), []byte("web"), {}, large, []byte("db"), []byte("web")}
	empty := func() machine.Machine { return newRegistry() }
	if err := machinetest.CheckMachine(empty, commands); err != nil {
		t.Fatal(err)
	}
}

// TestTheManualShowsThisFile compares the registry of the manual, and its test, with the code above.
func TestTheManualShowsThisFile(t *testing.T) {
	page, err := os.ReadFile("../../docs/machines.md")
	require.NoError(t, err)
	source, err := os.ReadFile("manual_test.go")
	require.NoError(t, err)
	section := regexp.MustCompile(`(?s)\n## A larger state\n.*?\n### Convert `).Find(page)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(section, -1)
	require.Len(t, blocks, 2)
	for _, block := range blocks {
		require.Contains(t, string(source), string(block[1]))
	}
}
