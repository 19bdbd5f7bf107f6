//go:build hunt && linux

package live

import (
	"bytes"
	"errors"
	"fmt"
	"os/exec"
	"slices"

	"paxon/node/storage"
)

// Each start is an election. The new leader reads and writes all instances since its last checkpoint again.
// For a long value, the log then gets only the new rounds, in a short entry: an amendment.
const (
	// openValues is how many long messages an election finds at least. Together they stay below a checkpoint.
	openValues = 4
	// electionChanges is about how many writes and flushes lead from the new format to the election's end.
	electionChanges = 20
)

var (
	longSizes = []int{64 << 10, 100_000, 300_000}
	// amendedFormat is in identity.json from the first amendment on.
	amendedFormat = fmt.Appendf(nil, `"format": %d`, storage.AmendedVersion)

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

// writesAmendedFormat reports whether the new identity.json is on its way to a disk.
func writesAmendedFormat(d *disk) bool {
	return slices.ContainsFunc(d.writes, func(w sectorWrite) bool {
		return bytes.Contains(w.data, amendedFormat)
	})
}

// checkAmended reads the format of a running process. Another program must open the file: see drive.
func (b *bench) checkAmended(pid int) error {
	path := fmt.Sprintf("/proc/%d/root%s/data/identity.json", pid, b.dir)
	identity, err := exec.CommandContext(b.t.Context(), "cat", path).CombinedOutput()
	if err != nil {
		return fmt.Errorf("cat: %w: %s", err, identity)
	}
	if !bytes.Contains(identity, amendedFormat) {
		return fmt.Errorf("%w: identity.json is %s, expected %s", errNoAmendment, identity, amendedFormat)
	}
	return nil
}
