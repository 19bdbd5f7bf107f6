package machine_test

import (
	"bufio"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/machine"
	"paxon/machine/machinetest"
)

// lines writes a line for each command. Its Restore forgets Scanner.Err, and reads lines up to longest bytes.
type lines struct {
	set     map[string]bool
	longest int
}

func newLines(longest int) lines { return lines{map[string]bool{}, longest} }

func (m lines) Apply(c machine.Command) []byte {
	m.set[string(c.Bytes)] = true
	return fmt.Append(nil, len(m.set))
}

func (m lines) Snapshot() (machine.Image, error) {
	text := strings.Join(append(slices.Sorted(maps.Keys(m.set)), ""), "\n")
	return func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	}, nil
}

func (m lines) Restore(r io.Reader) error {
	clear(m.set)
	in := bufio.NewScanner(r)
	in.Buffer(nil, m.longest)
	for in.Scan() {
		m.set[in.Text()] = true
	}
	return nil
}

func TestARestoreThatEndsEarlyIsRefused(t *testing.T) {
	long := "b" + strings.Repeat("x", bufio.MaxScanTokenSize+3000)
	d := newDirectory(t)
	d.store(newLines(bufio.MaxScanTokenSize), "a", long, "c")
	d.refuses(newLines(bufio.MaxScanTokenSize), "with 3004 bytes of the snapshot unread")
	d.answers(newLines(1<<20), "a", "3")
}

func TestCheckMachineNamesARestoreThatEndsEarly(t *testing.T) {
	commands := [][]byte{[]byte("a"), []byte(strings.Repeat("x", 100_000))}
	check := func(longest int) error {
		return machinetest.CheckMachine(func() machine.Machine { return newLines(longest) }, commands)
	}
	require.ErrorContains(t, check(bufio.MaxScanTokenSize), "bytes of the snapshot unread")
	require.NoError(t, check(1<<20))
}

// skipping has a last section that it does not need.
type skipping struct {
	*counter
	section  int
	discards bool
}

func (m skipping) Snapshot() (machine.Image, error) {
	count := m.counts["a"]
	return func(w io.Writer) error {
		_, err := w.Write(append([]byte{byte(count)}, make([]byte, m.section)...))
		return err
	}, nil
}

func (m skipping) Restore(r io.Reader) error {
	var count [1]byte
	_, err := r.Read(count[:])
	m.counts["a"] = int(count[0])
	if err == nil && m.discards {
		_, err = io.Copy(io.Discard, r)
	}
	return err
}

func TestARestoreMaySkipASection(t *testing.T) {
	const tolerated, block = 2 << 10, 1 << 20
	for _, section := range []int{tolerated, tolerated + 1, 2 * block} {
		d := newDirectory(t)
		d.store(skipping{newCounter(), section, false}, "a")
		if section > tolerated {
			d.refuses(skipping{newCounter(), section, false}, fmt.Sprint("with ", section, " bytes"))
		}
		d.answers(skipping{newCounter(), section, section > tolerated}, "a", "2")
	}
}
