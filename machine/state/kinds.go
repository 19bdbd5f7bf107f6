package state

import "time"

// Kind tells the entries that concern Agreed, a Digest or the Floor from the others, whose Kind is 0.
type Kind uint8

// The kinds of entries. Their values are stored. The functions below explain them.
const (
	KindFenced Kind = iota + 1
	KindClaim
	KindStamp
	KindRise
	KindDigest
	KindRewind
	KindFloor
)

// InTerm is a command that is applied only while its sender holds this term. Otherwise it ends as Fenced.
func InTerm(term uint64, command []byte) Entry {
	return Entry{Kind: KindFenced, Number: term, Command: command}
}

// Claim gives the next term to its sender, if the term that it replaces is still the current one. So a claim
// that arrives late deposes no later holder.
func Claim(replaces uint64) Entry { return Entry{Kind: KindClaim, Number: replaces} }

// Stamp moves the agreed time forward to the sender's clock. It is the only entry without an Outcome.
func Stamp(now time.Time) Entry {
	return Entry{Kind: KindStamp, Number: uint64(max(now.UnixNano(), 0))}
}

// Rewind sets the agreed time back to the stamp of its parcel, if the time that it replaces is still the
// agreed one. Otherwise it ends as Fenced. Its sender has heard from all replicas that they know this kind.
func Rewind(replaces time.Time) Entry {
	if replaces.IsZero() {
		return Entry{Kind: KindRewind}
	}
	return Entry{Kind: KindRewind, Number: Stamp(replaces).Number}
}

// Rise puts a version in force from the next instance on, unless a later one is. Its sender has heard from
// all replicas that they have this version. The first rise also gives fenced commands, claims and stamps
// their meaning.
func Rise(version uint32) Entry { return Entry{Kind: KindRise, Number: uint64(version)} }

// AskDigest makes the replicas compute a Digest at the end of its instance.
func AskDigest() Entry { return Entry{Kind: KindDigest} }

// ProposeFloor proposes a number for the Floor. It counts only while that is open.
func ProposeFloor(number uint64) Entry { return Entry{Kind: KindFloor, Number: number} }
