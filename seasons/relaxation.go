package seasons

import (
	"fmt"
	"slices"
)

// Relaxation names a promise of plain Paxos that a variant does not make. The checkers then do not demand it.
// Agreement and the properties of the broadcast are always demanded. But the three relaxations of copies
// widen the simulated links. That weakens the check of termination, which may then miss a livelock.
type Relaxation string

// The relaxations. There are no others.
const (
	// LateReads lets a read commit after a higher round has. RWC then holds for writes only.
	LateReads Relaxation = "late reads"
	// SharedRounds lets processes propose in rounds that are not their own. R1 and CT exempt such rounds.
	SharedRounds Relaxation = "shared rounds"
	// NoopIsValid lets an instance decide a no-op that nobody has proposed. CV exempts it.
	NoopIsValid Relaxation = "a no-op is valid"
	// NoLeader says that the variant needs no leader. No property of Ω or the election is demanded.
	NoLeader Relaxation = "no leader"
	// NoRounds says that Variant.Consensus uses no registers, and that a propose may commit in any round. CT
	// then does not order rounds, and no checker runs the registers alone. A read or a write violates CT.
	NoRounds Relaxation = "no rounds"
	// NoProposes says that a part of the variant decides by itself, and calls tob.Log.Learn. CV exempts what
	// it learns, and no checker runs consensus or the registers alone. A propose violates CV.
	NoProposes Relaxation = "no proposes"
	// TwoCopies lets a process be sent the bytes of a message twice. BW1 and BW2 allow for that.
	TwoCopies Relaxation = "two copies"
	// ManyCopies lets it be sent them twice by each process.
	ManyCopies Relaxation = "many copies"
	// AnyCopies is ManyCopies for BW1, and BW2 is not demanded.
	AnyCopies Relaxation = "any copies"
)

// Check returns an error unless the relaxation is one of these.
func (r Relaxation) Check() error {
	all := []Relaxation{
		LateReads, SharedRounds, NoopIsValid, NoLeader, NoRounds, NoProposes,
		TwoCopies, ManyCopies, AnyCopies,
	}
	if !slices.Contains(all, r) {
		return fmt.Errorf("Variant.Relaxes has %q: expected only some of %q", r, all)
	}
	return nil
}
