package node

import (
	"hash/crc32"
	"slices"

	"paxon/process"
	"paxon/tob"
)

// restoredNames are the names of the clients of a restored cluster. These clients get numbers of their own,
// because the old cluster had processes with the same ids and incarnations. Two clients of one name would
// lose each other's messages as duplicates.
type restoredNames struct {
	backup      uint64 // The id of the backup.
	directoryOf func(process.ID) string
	broadcast   *tob.TOB
}

const (
	// restoredBit is in the number of each client that a restored cluster has named.
	restoredBit = 1 << 62
	// numberBits leaves out the highest bit of a number, which the broadcast sets.
	numberBits = 1<<63 - 1
	// mostNamed is more clients than one incarnation ever names.
	mostNamed = 1 << 40
)

// first is the number of the first client of a process. One backup may be restored twice, so the number also
// depends on the random name of the process's directory.
func (r *restoredNames) first(directory string) uint64 {
	own := uint64(crc32.ChecksumIEEE([]byte(directory)) >> 2)
	return restoredBit | (r.backup>>18^own)<<32
}

// foreign is tob.Parts.Foreign. It is false in doubt, so that no client of this cluster expires.
func (r *restoredNames) foreign(c tob.Client) bool {
	if c.Process >= process.FirstClientKey { // A client with a key chooses its own number.
		return false
	}
	if c.Number&restoredBit == 0 {
		return true
	}
	if directory := r.directoryOf(c.Process); directory != "" {
		return (c.Number-r.first(directory))&numberBits >= mostNamed
	}
	// This process has never met the client's process. That is a stranger if the cluster had not added it by
	// the birth of the client.
	t := r.broadcast
	latest := t.Configurations.Latest()
	added := slices.Contains(latest.Processes(), c.Process) || slices.Contains(latest.Retired, c.Process)
	return !added && !t.Copying() && c.Born <= t.Next()
}
