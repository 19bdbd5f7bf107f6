package backup

import (
	"crypto/sha256"
	"encoding/binary"

	"paxon/register"
	"paxon/tob"
)

const (
	// exactInstances is how many instances a double tells apart, as in JavaScript.
	exactInstances = 1 << 53
	// gapShare says which part of the remaining exact instances one restore may leave out. With a 64th, about
	// 500 restores can follow each other, and the first has 2^47 places to choose from.
	gapShare = 64
)

// Continued returns the restore by which a cluster of that name continues a backup that ends before next.
//
// The founders number the history before they meet, so the gap can only follow from what they all know. The
// name has the ID of the backup. So two restores of one cluster continue far apart, and a position of one
// means nothing in the other.
func Continued(cluster string, next register.Instance) tob.Restore {
	remaining := exactInstances - min(uint64(next), exactInstances)
	places := max(remaining/gapShare, tob.RestoreGap)
	sum := sha256.Sum256([]byte(cluster))
	place := binary.BigEndian.Uint64(sum[:]) % places
	return tob.Restore{End: next, Gap: tob.RestoreGap + 1 + register.Instance(place)}
}
