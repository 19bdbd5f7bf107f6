package machinetest_test

import (
	"bytes"
	"cmp"
	"container/heap"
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

// queue hands out its jobs by their priorities.
type queue struct {
	Priorities map[string]int
	ready      *names `msgpack:"-"` // A heap of the keys.
}

func (m *queue) Restore(r io.Reader) error {
	err := machine.RestoreStruct(m, r)
	m.ready = &names{less: m.before}
	for name := range m.Priorities {
		heap.Push(m.ready, name)
	}
	return err
}

// before breaks ties by the name, so that the order of the pushes does not matter.
func (m *queue) before(a, b string) bool {
	return cmp.Or(cmp.Compare(m.Priorities[a], m.Priorities[b]), cmp.Compare(a, b)) < 0
}

func (m *queue) Snapshot() (machine.Snapshot, error) { return machine.StructImage(m), nil }

// Apply adds a job whose priority is the length of its name. The empty command takes the first job.
func (m *queue) Apply(c machine.Command) []byte {
	name := string(c.Bytes)
	if name == "" && m.ready.Len() > 0 {
		name, _ = heap.Pop(m.ready).(string)
		delete(m.Priorities, name)
	} else if name != "" && m.Priorities[name] == 0 {
		m.Priorities[name] = len(name)
		heap.Push(m.ready, name)
	}
	return []byte(name)
}

type names struct {
	items []string
	less  func(a, b string) bool
}

func (h *names) Len() int           { return len(h.items) }
func (h *names) Less(i, j int) bool { return h.less(h.items[i], h.items[j]) }
func (h *names) Swap(i, j int)      { h.items[i], h.items[j] = h.items[j], h.items[i] }
func (h *names) Push(name any)      { h.items = append(h.items, name.(string)) }

func (h *names) Pop() any {
	last := h.items[len(h.items)-1]
	h.items = h.items[:len(h.items)-1]
	return last
}

func TestAHeapBesideAMapComesBack(t *testing.T) {
	empty := func() machine.Machine {
		m := &queue{Priorities: map[string]int{}}
		m.ready = &names{less: m.before}
		return m
	}
	commands := [][]byte{[]byte("bb"), []byte("c"), []byte("aa"), []byte("d"), {}, {}, {}}
	require.NoError(t, machinetest.CheckMachine(empty, commands))
}

// TestTheManualShowsThisFile compares the machines of the manual, and its test, with the code above.
func TestTheManualShowsThisFile(t *testing.T) {
	page, err := os.ReadFile("../../docs/machines.md")
	require.NoError(t, err)
	source, err := os.ReadFile("manual_test.go")
	require.NoError(t, err)
	section := regexp.MustCompile(`(?s)\n## A larger state\n.*?\n### Convert `).Find(page)
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllSubmatch(section, -1)
	require.Len(t, blocks, 3)
	for _, block := range blocks {
		require.Contains(t, string(source), string(block[1]))
	}
}
