package survey

import (
	"bytes"

	"paxon/register"
	"paxon/seasons"
)

// Writes reports whether a payload may write a key. "write KEY" and "write KEY …" write only that key, and
// "read …" and the empty payload write none. Any other payload may write all keys.
func Writes(payload []byte, key string) bool {
	rest, names := bytes.CutPrefix(payload, []byte("write "))
	if !names {
		return len(payload) > 0 && !bytes.HasPrefix(payload, []byte("read "))
	}
	rest, begins := bytes.CutPrefix(rest, []byte(key))
	return begins && (len(rest) == 0 || rest[0] == ' ')
}

// Keyed reports whether the variant has a seasons.KeyedLease.
func (r *Reads) Keyed() bool {
	_, is := r.parts.Lease.(seasons.KeyedLease)
	return is
}

// ForKey returns the first instance that a read of one key does not need, if a seasons.KeyedLease knows it.
// A value below it may be lost in a crash, and its instance stay undecided. So a caller that must wait for
// a delivery also begins a Read, and takes whichever ends first.
func (r *Reads) ForKey(key string) (next register.Instance, known bool) {
	if lease, is := r.parts.Lease.(seasons.KeyedLease); is {
		return lease.UndecidedFor(key)
	}
	return 0, false
}
