//go:build hunt && linux

package live

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"os/exec"
	"slices"
)

// Each start is an election. The new leader reads and writes all instances since its last checkpoint again.
// For a long value, the log then gets only the new rounds, in a short entry: an amendment.
const (
	// openValues is how many long messages an election finds at least. Together they stay below a checkpoint.
	openValues = 4
	// electionChanges is about how many writes and flushes follow the first amendment of an election.
	electionChanges = 20
)

var (
	longSizes = []int{64 << 10, 100_000, 300_000}

	errNoAmendment = errors.New("an election with long values has written no amendment")
)

// elections is a run with cuts before, in and after the first amendments.
func (b *bench) elections(content sectors) error {
	soon := func() int { return 1 + b.random.IntN(electionChanges) }
	late := 1 + b.random.IntN(mostChanges)
	return b.lives(content,
		fate{cut: inService, changes: soon(), sizes: longSizes, spared: openValues},
		fate{cut: inElection, changes: soon(), sizes: longSizes},
		fate{cut: inService, changes: soon(), sizes: longSizes, amended: true},
		fate{cut: inService, changes: late, sizes: longSizes, amended: true},
		fate{cut: never, amended: true})
}

// hasAmendment reports whether some bytes have the beginning of a register's amendment in a young log. That
// is the kind 5 and the space 0, a small instance, a small segment with an offset in it, and the length of a
// short head: see node/storage/entry.go.
func hasAmendment(b []byte) bool {
	for found := true; found; {
		if _, b, found = bytes.Cut(b, []byte{5, 0}); len(b) < 21 {
			return false
		}
		instance, segment := binary.LittleEndian.Uint64(b), uint64(binary.LittleEndian.Uint32(b[8:]))
		offset, head := binary.LittleEndian.Uint64(b[12:]), uint64(b[20])
		within := func(n, limit uint64) bool { return 0 < n && n < limit }
		if within(instance, 1<<12) && within(segment, 1<<6) && within(offset, 1<<27) && within(head, 1<<6) {
			return true
		}
	}
	return false
}

// writesAmendment reports whether an amendment is on its way to a disk.
func writesAmendment(d *disk) bool {
	return slices.ContainsFunc(d.writes, func(w sectorWrite) bool { return hasAmendment(w.data) })
}

// checkAmended reads the log of a running process. Another program must open the files: see drive.
func (b *bench) checkAmended(pid int) error {
	dir := fmt.Sprintf("/proc/%d/root%s/data/log", pid, b.dir)
	log, err := exec.CommandContext(b.t.Context(), "sh", "-c", `cat "$0"/*.seg`, dir).Output()
	if err != nil {
		return fmt.Errorf("cat: %w", err)
	}
	if !hasAmendment(log) {
		return errNoAmendment
	}
	return nil
}
