package tob

import "paxon/register"

// RestoreGap is how many instances a restored cluster leaves out after its backup. The old cluster may have
// given out positions there.
const RestoreGap = 1 << 40

// Restores has the first instance after each backup that a cluster continues, the oldest first.
//
// A history can have no gap. So a restore stores all instances of its backup RestoreGap higher, and readers
// are shown the instances that the messages had before.
type Restores []register.Instance

// Start is the instance at which a history begins that was never truncated.
func (r Restores) Start() register.Instance { return 1 + r.since(0) }

// since is how far restore i and the later ones have moved the history.
func (r Restores) since(i int) register.Instance { return register.Instance(len(r)-i) * RestoreGap }

// Shown returns the instance that readers know for an instance of the history.
func (r Restores) Shown(stored register.Instance) register.Instance {
	for i, end := range r {
		if r.Start() <= stored && stored < end+r.since(i) {
			return stored - r.since(i)
		}
	}
	return stored
}

// Stored returns where the history has a reader's position. If a restore has lost that position, lostAt is
// the first instance after that backup.
func (r Restores) Stored(shown Position) (stored Position, lostAt register.Instance) {
	for i, end := range r {
		if !(Position{Instance: end}).Less(shown) {
			return Position{Instance: shown.Instance + r.since(i), Offset: shown.Offset}, 0
		}
		if shown.Instance < min(end+RestoreGap, r.Start()) {
			return shown, end
		}
	}
	return shown, 0
}
