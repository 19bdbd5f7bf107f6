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
func Sometimes(v seasons.Variant, part Part) []Mark { return planFor(v).demands(part, 0).marks.list() }

// SometimesInEdits is Sometimes for the marks of edits. It is empty if the runs have none.
func SometimesInEdits(c Config, part Part) (marks []EditMark) {
	p := planFor(c.Variant)
	if c.Joins && p.fixed == "" {
		return []EditMark{newcomerVotes, spareVotes, successorVotes, joinerGivenUp}
	}
	if c.Edits == 0 || p.fixed != "" {
		return nil
	}
	return p.demands(part, c.Liars).edits.list()
}

// SometimesInMachines is Sometimes for the marks of machines.
func SometimesInMachines(v seasons.Variant) []MachineMark {
	return planFor(v).demands(OfMachine, 0).machine.list()
}

// SometimesWithLiars is Sometimes for the marks of the Byzantine variants. It is empty for other variants. It
// holds for runs with all kinds of lie.
func SometimesWithLiars(c Config, part Part) (marks []LieMark) {
	return planFor(c.Variant).demands(part, c.Liars).lies.list()
}

// SometimesInMemory is Sometimes for the marks of one-sided memory. It is empty for variants without it.
func SometimesInMemory(v seasons.Variant, part Part) []MemoryMark {
	return planFor(v).demands(part, 0).memory.list()
}

// demands are the marks that the runs of one part must make.
type demands struct {
	part  Part
	liars int

	marks    demanded[Mark]
	edits    demanded[EditMark]
	machine  demanded[MachineMark]
	lies     demanded[LieMark]
	memory   demanded[MemoryMark]
	failover demanded[FailoverMark]
}

// demanded is the marks of one enumeration that some choice of the plan needs, and that none waives. So the
// order of the choices does not matter.
type demanded[M ~uint8] struct{ needed, waived [marks]bool }

func (d *demanded[M]) need(some ...M) {
	for _, mark := range some {
		d.needed[mark] = true
	}
}

// waive is for marks that a season rules out, or makes rare.
func (d *demanded[M]) waive(some ...M) {
	for _, mark := range some {
		d.waived[mark] = true
	}
}

func (d *demanded[M]) waiveNamed(names []string) {
	for _, mark := range d.list() {
		if slices.Contains(names, fmt.Sprint(mark)) {
			d.waive(mark)
		}
	}
}

func (d *demanded[M]) list() (all []M) {
	for mark, needed := range d.needed {
		if needed && !d.waived[mark] {
			all = append(all, M(mark))
		}
	}
	return all
}

// waiveNamed waives the needed marks of all enumerations that have one of the names.
func (d *demands) waiveNamed(names []string) {
	d.marks.waiveNamed(names)
	d.edits.waiveNamed(names)
	d.machine.waiveNamed(names)
	d.lies.waiveNamed(names)
	d.memory.waiveNamed(names)
	d.failover.waiveNamed(names)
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
		d.marks.need(ReadFound, ReadAborted, WriteAborted)
	case OfConsensus:
		d.consensus(p)
	case OfBroadcast:
		d.marks.need(ReadFound, ReadAborted, WriteAborted)
		d.consensus(p)
		d.broadcast(p)
	case OfCASPaxos:
		d.marks.need(Resent, Stale, Restarted, Blackout, CrashedWriting, PutLost, PutKept, EarlierEpoch,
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
	d.marks.need(ReadRefused, WriteRefused)
	if p.recovers {
		d.marks.need(Restarted)
	}
	if p.recovers && p.crashes == nil {
		d.marks.need(Blackout)
	}
	if p.stable {
		d.marks.need(CopiesRetrieved, CrashedWriting, PutLost, PutKept)
	} else if p.recovers {
		d.marks.need(AttemptAgain)
	}
}

func (d *demands) consensus(p *plan) {
	if d.marks.need(ProposeAborted); p.permission {
		d.marks.need(FastCommitted, FastAborted)
	}
}

func (d *demands) broadcast(p *plan) {
	d.marks.need(NoOpDecided, DecisionReference, Forwarded, PushedBack, Pulled, Updated, PassedOver,
		ClientExpired, PoolFull, RunWhole, RunInParts, Resent, LeaderChanged, Leaderless, SplitLeadership)
	if p.recovers {
		d.marks.need(Stale, SomeGone)
	}
	if p.stable {
		d.marks.need(HistoryRetrieved, Checkpointed, StalledLeading)
	}
	if p.stable || !p.recovers {
		d.marks.need(Truncated)
	}
}

func (d *demands) machines(p *plan) {
	d.marks.need(Truncated)
	d.machine.need(ImageWritten, CommandRepeated, ResultDropped, SessionEvicted, ReadWaited)
	if p.stable {
		d.machine.need(StartedOnImage, StartedOnMark)
	}
	replicas := len(p.roles.KeepersOf(quorum.Processes(p.roles.Processes(3))))
	if replicas > 1 {
		d.machine.need(ImageFetched, FetchFailed, ImageInstalled, ImageRestored,
			CommandSkipped, CommandUnknown)
	}
	if replicas > 1 && p.stable {
		d.machine.need(BeginLost, StartedHalfRestored, ImageDamaged, StateEmptied)
	}
	if replicas > 2 {
		d.machine.need(ReplicaStopped)
	}
}

func (d *demands) reconfigurations(p *plan) {
	for mark := range newcomerVotes { // The later ones need Config.Joins.
		d.edits.need(mark)
	}
	if !p.stable || d.part == OfMachine {
		d.edits.waive(StartedTableless)
	}
	if !p.stable && p.recovers || d.part == OfMachine { // No history is truncated.
		d.edits.waive(BaseTaken)
	}
	if !p.stable || p.ownParts || d.part == OfMachine { // It is too rare there.
		d.edits.waive(AmongStrangers)
	}
	if p.oddQuorums {
		d.edits.waive(MemberAdded, MemberDemoted, DeadReplaced, LeaderRemoved, AllMoved, RetiredNamed,
			ToldRemoved, AmongStrangers, StartedTableless)
	}
}
