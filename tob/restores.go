package tob

import (
	"fmt"
	"strconv"
	"strings"

	"paxon/register"
)

// RestoreGap is the least Gap of a Restore.
const RestoreGap = 1 << 40

// Restore is where a cluster has continued a backup.
type Restore struct {
	// End is the first instance after the backup.
	End register.Instance
	// Gap is how many instances the cluster has left out from there on. The old cluster may have given out
	// positions there, and so may any other cluster that was restored from it.
	Gap register.Instance
}

// Next returns the first instance after the gap.
func (r Restore) Next() register.Instance { return r.End + r.Gap }

// String returns END:GAP, or only END if the gap is RestoreGap.
func (r Restore) String() string {
	if r.Gap == RestoreGap {
		return strconv.FormatUint(uint64(r.End), 10)
	}
	return fmt.Sprintf("%d:%d", uint64(r.End), uint64(r.Gap))
}

// ParseRestore reads the result of Restore.String.
func ParseRestore(text string) (Restore, error) {
	endText, gapText, named := strings.Cut(text, ":")
	end, err := strconv.ParseUint(endText, 10, 63)
	gap := uint64(RestoreGap)
	if named && err == nil {
		gap, err = strconv.ParseUint(gapText, 10, 53)
	}
	if err != nil || gap < RestoreGap {
		return Restore{}, fmt.Errorf("the restore %.60q: expected END or END:GAP", text)
	}
	return Restore{End: register.Instance(end), Gap: register.Instance(gap)}, nil
}

// MarshalJSON writes the result of String: END as a number, and END:GAP as a string.
func (r Restore) MarshalJSON() ([]byte, error) {
	if r.Gap == RestoreGap {
		return []byte(r.String()), nil
	}
	return strconv.AppendQuote(nil, r.String()), nil
}

// UnmarshalJSON reads the result of MarshalJSON.
func (r *Restore) UnmarshalJSON(text []byte) (err error) {
	*r, err = ParseRestore(strings.Trim(string(text), `"`))
	return err
}

// Restores has each restore that a cluster continues, the oldest first.
//
// A history can have no gap. So a restore stores all instances of its backup higher by its Gap, and readers
// are shown the instances that the messages had before.
type Restores []Restore

// Uneven reports whether any gap differs from RestoreGap. Builds that know only that gap cannot read the
// history then.
func (r Restores) Uneven() bool { return r.Moved() != register.Instance(len(r))*RestoreGap }

// Moved returns how far the restores have moved the oldest instances.
func (r Restores) Moved() (sum register.Instance) {
	for _, one := range r {
		sum += one.Gap
	}
	return sum
}

// Start is the instance at which a history begins that was never truncated.
func (r Restores) Start() register.Instance { return 1 + r.Moved() }

// Shown returns the instance that readers know for an instance of the history.
func (r Restores) Shown(stored register.Instance) register.Instance {
	moved := r.Moved()
	if stored <= moved {
		return stored
	}
	for _, one := range r {
		if stored < one.End+moved {
			break
		}
		moved -= one.Gap
	}
	return stored - moved
}

// Stored returns where the history has a reader's position. If the position lies in a gap, lostBy is the
// restore that has left that gap.
func (r Restores) Stored(shown Position) (stored Position, lostBy Restore) {
	for i, one := range r {
		if !(Position{Instance: one.End}).Less(shown) {
			return Position{Instance: shown.Instance + r[i:].Moved(), Offset: shown.Offset}, Restore{}
		}
		if shown.Instance < min(one.Next(), r.Start()) {
			return shown, one
		}
	}
	return shown, Restore{}
}
