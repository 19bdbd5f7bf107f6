package sim

import (
	"fmt"
	"slices"

	"paxon/quorum"
	"paxon/seasons"
)

// Part is the part of a composition that runs contain.
type Part string

// The parts that can be run.
const (
	OfBroadcast Part = "tob"
	OfConsensus Part = "consensus"
	OfRegister  Part = "register"
	OfCASPaxos  Part = "caspaxos"
	OfMachine   Part = "machine"
)

// Sometimes lists the marks that runs of a part of a variant must make. It holds for runs with all kinds of
// fault and at least three processes: a thousand of them make each mark with near certainty.
func Sometimes(v seasons.Variant, part Part) []Mark {
	return demanded[Mark](planFor(v).demands(part, 0))
}

// SometimesInEdits is Sometimes for the marks of edits. It is empty if the runs have none.
func SometimesInEdits(c Config, part Part) (marks []EditMark) {
	p := planFor(c.Variant)
	if c.Joins && p.fixed == "" {
		return []EditMark{newcomerVotes, spareVotes, successorVotes, joinerGivenUp}
	}
	if c.Edits == 0 || p.fixed != "" {
		return nil
	}
	return demanded[EditMark](p.demands(part, c.Liars))
}

// SometimesInMachines is Sometimes for the marks of machines.
func SometimesInMachines(v seasons.Variant) []MachineMark {
	return demanded[MachineMark](planFor(v).demands(OfMachine, 0))
}

// SometimesWithLiars is Sometimes for the marks of the Byzantine variants. It is empty for other variants. It
// holds for runs with all kinds of lie.
func SometimesWithLiars(c Config, part Part) (marks []LieMark) {
	return demanded[LieMark](planFor(c.Variant).demands(part, c.Liars))
}

// SometimesInMemory is Sometimes for the marks of one-sided memory. It is empty for variants without it.
func SometimesInMemory(v seasons.Variant, part Part) []MemoryMark {
	return demanded[MemoryMark](planFor(v).demands(part, 0))
}

// demands are the marks that the runs of one part must make.
type demands struct {
	part  Part
	liars int

	// A mark is demanded if some choice of the plan needs it, and none waives it. So the order of the choices
	// does not matter. The lists have marks of all enumerations.
	needed, waived []fmt.Stringer
}

func (d *demands) need(some ...fmt.Stringer) { d.needed = append(d.needed, some...) }

// waive is for marks that a season rules out, or makes rare.
func (d *demands) waive(some ...fmt.Stringer) { d.waived = append(d.waived, some...) }

// waiveNamed waives the needed marks that have one of the names.
func (d *demands) waiveNamed(names []string) {
	for _, mark := range d.needed {
		if slices.Contains(names, mark.String()) {
			d.waive(mark)
		}
	}
}

// demanded lists the demanded marks of one enumeration, in its order.
func demanded[M ~uint8](d *demands) (all []M) {
	for _, needed := range d.needed {
		if mark, is := needed.(M); is && !slices.Contains(d.waived, needed) {
			all = append(all, mark)
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// ofRegisters reports whether the runs are those of the registers, or of consensus or the broadcast on them.
func (d *demands) ofRegisters() bool {
	return d.part == OfRegister || d.part == OfConsensus || d.part == OfBroadcast
}

// plainDemands are the marks of a variant whose choices are those of plain Paxos.
func plainDemands(p *plan, part Part, liars int) *demands {
	d := &demands{part: part, liars: liars}
	if d.ofRegisters() {
		d.registers(p)
	}
	switch part {
	case OfRegister:
		d.need(ReadFound, ReadAborted, WriteAborted)
	case OfConsensus:
		d.consensus(p)
	case OfBroadcast:
		d.need(ReadFound, ReadAborted, WriteAborted)
		d.consensus(p)
		d.broadcast(p)
	case OfCASPaxos:
		d.need(Resent, Stale, Restarted, Blackout, CrashedWriting, PutLost, PutKept, EarlierEpoch,
			ProposersChanged, GatewayChanged, ChangeCutOff, AddedCollects, CopyAsksToBury, TombstoneKept)
	case OfMachine:
		d.machines(p)
	}
	d.reconfigurations(p)
	d.failovers(p)
	return d
}

// registers needs the marks of copies, of recovery and of storage.
func (d *demands) registers(p *plan) {
	d.need(ReadRefused, WriteRefused)
	if p.recovers {
		d.need(Restarted)
	}
	if p.recovers && p.crashes == nil {
		d.need(Blackout)
	}
	if p.stable {
		d.need(CopiesRetrieved, CrashedWriting, PutLost, PutKept)
	} else if p.recovers {
		d.need(AttemptAgain)
	}
}

func (d *demands) consensus(p *plan) {
	if d.need(ProposeAborted); p.permission {
		d.need(FastCommitted, FastAborted)
	}
}

func (d *demands) broadcast(p *plan) {
	d.need(NoOpDecided, DecisionReference, Forwarded, PushedBack, Pulled, Updated, PassedOver,
		ClientExpired, PoolFull, RunWhole, RunInParts, Resent, LeaderChanged, Leaderless, SplitLeadership)
	if p.recovers {
		d.need(Stale, SomeGone)
	}
	if p.stable {
		d.need(HistoryRetrieved, Checkpointed, StalledLeading)
	}
	if p.stable || !p.recovers {
		d.need(Truncated)
	}
}

func (d *demands) machines(p *plan) {
	d.need(Truncated, ImageWritten, CommandRepeated, ResultDropped, SessionEvicted, ReadWaited)
	if p.stable {
		d.need(StartedOnImage, StartedOnMark)
	}
	replicas := len(p.roles.KeepersOf(quorum.Processes(p.roles.Processes(3))))
	if replicas > 1 {
		d.need(ImageFetched, FetchFailed, ImageInstalled, ImageRestored,
			CommandSkipped, CommandUnknown)
	}
	if replicas > 1 && p.stable {
		d.need(BeginLost, StartedHalfRestored, ImageDamaged, StateEmptied)
	}
	if replicas > 2 {
		d.need(ReplicaStopped)
	}
}

func (d *demands) reconfigurations(p *plan) {
	for mark := range newcomerVotes { // The later ones need Config.Joins.
		d.need(mark)
	}
	if !p.stable || d.part == OfMachine {
		d.waive(StartedTableless)
	}
	if !p.stable && p.recovers || d.part == OfMachine { // No history is truncated.
		d.waive(BaseTaken)
	}
	if !p.stable || p.ownParts || d.part == OfMachine { // It is too rare there.
		d.waive(AmongStrangers)
	}
	if p.oddQuorums {
		d.waive(MemberAdded, MemberDemoted, DeadReplaced, LeaderRemoved, AllMoved, RetiredNamed,
			ToldRemoved, AmongStrangers, StartedTableless)
	}
}
