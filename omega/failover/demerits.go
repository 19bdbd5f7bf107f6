package failover

import (
	"cmp"
	"slices"

	"paxon/process"
)

// A deposed leader gets demerits that rank it last. So the leadership stays away from a process that limps,
// without any timer, and that process still leads if no other can. Ω ranks by epoch plus demerits, so a
// process that crashes again and again still ends up behind every correct one.

const (
	// firstProbation is after how many intervals a process that should lead pardons itself. It doubles with
	// each deposition, up to mostDoublings times.
	firstProbation, mostDoublings = 200, 16
)

// Record is the last deposition of a process. Heartbeats spread the records, and of two the later one counts.
// They are volatile: the cluster forgets them when all processes have restarted at once.
type Record struct {
	Process process.ID
	// Times is how often the process was deposed.
	Times uint64
	// Demerits are added to its epoch, unless it is pardoned.
	Demerits uint64
	// Pardoned is set by the process itself.
	Pardoned bool
}

// supersedes orders the records of one process. Two quorums may depose it at once with different demerits.
func (r Record) supersedes(old Record) bool {
	if r.Times == old.Times && r.Pardoned != old.Pardoned {
		return r.Pardoned
	}
	return cmp.Or(cmp.Compare(r.Times, old.Times), cmp.Compare(r.Demerits, old.Demerits)) > 0
}

// demerits is omega.Hooks.Demerits. A process without this part does not know of its own, so they do not
// count.
func (f *Part) demerits(p process.ID) uint64 {
	if o := f.known(p); o != nil && !o.record.Pardoned && (o.speaks || p == f.net.Self()) {
		return o.record.Demerits
	}
	return 0
}

// records are those that a heartbeat tells.
func (f *Part) records() (all []Record) {
	for _, p := range f.net.All() {
		if o := f.known(p); o != nil && o.record.Times > 0 && len(all) < mostRecords {
			all = append(all, o.record)
		}
	}
	return all
}

// depose ranks the leader last.
func (f *Part) depose(p process.ID) {
	var worst uint64
	for _, q := range f.net.All() {
		worst = max(worst, f.Rank(q))
	}
	times, demerits := f.peer(p).record.Times+1, worst+1-uint64(f.Epoch(p))
	f.merge([]Record{{Process: p, Times: min(times, mostNumber), Demerits: min(demerits, mostNumber)}})
	f.acquit()
	f.Reconsider()
}

// merge takes records. A process that has doubted the deposed leader also suspects it, until its next
// heartbeat. So the next leader does not rely on it as an acceptor.
func (f *Part) merge(records []Record) {
	for _, r := range records {
		if r.Times == 0 || !slices.Contains(f.net.All(), r.Process) {
			continue
		}
		o := f.peer(r.Process)
		if !r.supersedes(o.record) {
			continue
		}
		if r.Times > o.record.Times && !r.Pardoned {
			f.deposed(r.Process)
		}
		o.record, f.stale = r, true
	}
}

// deposed follows the first news of a deposition.
func (f *Part) deposed(p process.ID) {
	if p == f.trusted {
		f.peer(p).deposed = true
		f.double()
	}
	if p == f.net.Self() {
		f.probation = 0
	}
	if p == f.doubt.of {
		f.suspectAfter(0, p, false)
	}
}

// serveProbation follows each regular heartbeat. Demerits outrank Hooks.Cost and the preferred leader, so one
// hiccup would move the leadership from the best place for good. Only there does a process pardon itself.
func (f *Part) serveProbation() {
	self := f.net.Self()
	if f.demerits(self) == 0 || f.hooks.Cost == nil && !f.preferred() {
		return
	}
	if f.probation++; f.probation >= firstProbation<<min(f.peer(self).record.Times-1, mostDoublings) {
		f.pardon()
		f.Reconsider()
		f.announce()
	}
}

// reconfigured pardons this process if the new configuration prefers it, as after "paxon members lead".
func (f *Part) reconfigured() {
	if f.demerits(f.net.Self()) > 0 && f.preferred() {
		f.pardon()
	}
}

func (f *Part) preferred() bool {
	r := f.givenRoster()
	return r.Preferred == f.net.Self() && r.PreferredEpoch == f.Epoch(r.Preferred)
}

func (f *Part) pardon() { f.peer(f.net.Self()).record.Pardoned, f.stale = true, true }
