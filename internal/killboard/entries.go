package killboard

import (
	"slices"

	"paxon/caspaxos/caspaxostest"
	"paxon/conformance"
	"paxon/consensus/consensustest"
	"paxon/explore"
	"paxon/explore/setting"
	"paxon/internal/killboard/brokencaspaxos"
	"paxon/internal/killboard/brokenconsensus"
	"paxon/internal/killboard/brokenleader"
	"paxon/internal/killboard/brokenomega"
	"paxon/internal/killboard/brokenregister"
	"paxon/internal/killboard/brokenretransmit"
	"paxon/internal/killboard/brokentob"
	"paxon/internal/killboard/flawed"
	"paxon/internal/tooling/stage"
	"paxon/leader/leadertest"
	"paxon/omega"
	"paxon/omega/omegatest"
	"paxon/process"
	"paxon/register/registertest"
	"paxon/retransmit/retransmittest"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim"
	"paxon/tob/tobtest"
)

// Entry is a broken part or composition, with the means to find that out.
type Entry struct {
	conformance.Flaw
	// Part is the kind of part that is broken: see Parts.
	Part string

	// suite checks it with the suite of its part.
	suite func(a conformance.Assumptions) error
	// assumptions are those that the suite gets.
	assumptions conformance.Assumptions
	// runs are whole runs with it, nil if it is a part of no composition.
	runs *sim.Config
	// seeds is the number of runs, defaultRuns if zero.
	seeds uint64
	// search is a search in which it shows, nil if there is none.
	search *explore.Config
	// script plays a schedule that was written for this flaw, nil if there is none.
	script func() *sim.Violation
}

// The parts.
const (
	Register    = "register"
	Consensus   = "consensus"
	Leader      = "leader"
	Omega       = "omega"
	Retransmit  = "retransmit"
	TOB         = "tob"
	CASPaxos    = "caspaxos"
	Machine     = "machine"
	Composition = "composition"
)

// Parts lists the parts, in the order of Entries.
func Parts() []string {
	return []string{
		Register, Consensus, Leader, Omega, Retransmit, TOB, CASPaxos, Composition, Reads, Machine, Members,
		Table, Byzantine,
	}
}

// ID names the entry among all.
func (e Entry) ID() string { return e.Part + "/" + e.Name }

// Entries lists everything that is broken on purpose.
func Entries() []Entry {
	return slices.Concat(
		registers(), consensuses(), coordinators(), leaders(), omegas(), links(), broadcasts(), changes(),
		compositions(), reads(), machines(), stores(), programs(), memberships(), tables(), byzantine(),
	)
}

func registers() []Entry {
	var all []Entry
	for _, p := range brokenregister.Parts() {
		e := Entry{Flaw: p.Flaw, Part: Register, assumptions: p.Assumptions}
		e.suite = func(a conformance.Assumptions) error { return registertest.Check(p.Factory, a) }
		e.runs = e.plug(p.In, func(v *seasons.Variant) { v.Registers = p.Factory })
		all = append(all, e)
	}
	return all
}

func consensuses() []Entry {
	var all []Entry
	for _, p := range brokenconsensus.Parts() {
		e := Entry{Flaw: p.Flaw, Part: Consensus, assumptions: p.Assumptions}
		e.suite = func(a conformance.Assumptions) error {
			return consensustest.CheckOver(p.Factory, p.Registers, a)
		}
		e.runs = e.plug(p.In, func(v *seasons.Variant) { v.Registers, v.Consensus = p.Registers, p.Factory })
		all = append(all, e)
	}
	return all
}

func leaders() []Entry {
	var all []Entry
	for _, p := range brokenleader.Parts() {
		e := Entry{Flaw: p.Flaw, Part: Leader, assumptions: p.Assumptions}
		e.suite = func(a conformance.Assumptions) error { return leadertest.Check(p.Factory, a) }
		e.runs = e.plug(plain, func(v *seasons.Variant) { v.Leader = p.Factory })
		all = append(all, e)
	}
	return all
}

func omegas() []Entry {
	var all []Entry
	for _, p := range brokenomega.Parts() {
		e := Entry{Flaw: p.Flaw, Part: Omega, assumptions: p.Assumptions}
		e.suite = func(a conformance.Assumptions) error { return omegatest.Check(p.Factory, a) }
		e.runs = e.plug(plain, func(v *seasons.Variant) {
			v.Omega = func(
				h seasons.Host, net process.Net[omega.Heartbeat], _ omega.Config, hooks omega.Hooks,
			) omega.Part {
				return p.Factory(h, net, hooks)
			}
		})
		all = append(all, e)
	}
	return all
}

func links() []Entry {
	var all []Entry
	for _, p := range brokenretransmit.Parts() {
		all = append(all, Entry{
			Flaw: p.Flaw, Part: Retransmit, assumptions: conformance.CrashRecovery(),
			suite: func(a conformance.Assumptions) error { return retransmittest.Check(p.Factory, a) },
		})
	}
	return all
}

func broadcasts() []Entry {
	var all []Entry
	for _, p := range brokentob.Parts() {
		runs := sim.UsualConfig(p.Variant, 3)
		e := composed(p.Flaw, p.Variant, conformance.CrashRecovery(), runs)
		e.Part, e.suite = TOB, p.Check
		if p.By != nil {
			e.runs = nil // They do without it.
		}
		all = append(all, e)
	}
	return all
}

func changes() []Entry {
	var all []Entry
	for _, p := range brokencaspaxos.Parts() {
		all = append(all, Entry{
			Flaw: p.Flaw, Part: CASPaxos, assumptions: p.Assumptions,
			suite:  func(a conformance.Assumptions) error { return caspaxostest.Check(p.Factory, a) },
			search: fallen(setting.AllFallen(), p.Name),
		})
	}
	return all
}

func compositions() []Entry {
	var all []Entry
	for _, c := range flawed.All() {
		if c.Config().Edits > 0 || c.Variant.Liars != nil {
			continue // See memberships and byzantine.
		}
		e := composed(c.Flaw, c.Variant, tobtest.Assumed(c.Variant, c.Processes), c.Config())
		e.Part, e.seeds, e.search = Composition, c.Seeds, searched(c)
		if c.Script != nil {
			e.script = func() *sim.Violation { return c.Script(c.Variant) }
		}
		all = append(all, e)
	}
	return all
}

// composed is the entry of a whole composition, of which the random runs are those of sim.
func composed(
	f conformance.Flaw, v seasons.Variant, a conformance.Assumptions, runs sim.Config,
) Entry {
	a.Layers = []string{
		conformance.Script, conformance.Exhaustive, conformance.Persistence, conformance.Hygiene,
	}
	return Entry{
		Flaw: f, assumptions: a, runs: &runs,
		suite: func(a conformance.Assumptions) error {
			return tobtest.Check(func() seasons.Variant { return v }, a)
		},
	}
}

const plain = "paxos"

// plug is whole runs of a composition that contains the part of an entry. It is nil if there is no sound
// composition of that name, or if a monitor cannot see what the part breaks.
func (e Entry) plug(composition string, in func(v *seasons.Variant)) *sim.Config {
	v, err := catalog.ByName(composition)
	if err != nil || !e.seen() {
		return nil
	}
	v.Enough = e.assumptions.Enough
	if within := e.assumptions.Within; within != nil {
		v.Own, v.Crashes = within.Own, within.Crashes
	}
	in(&v)
	runs := sim.UsualConfig(v, max(3, e.assumptions.Processes))
	runs.Steps = 200_000
	return &runs
}

// seen says whether a monitor may see the flaw. Monitors do not see, for example, how often a part calls
// done.
func (e Entry) seen() bool {
	return slices.ContainsFunc([]string{
		sim.ReadWriteAbort, sim.ReadWriteCommit, sim.ReadCommit, sim.WriteCommit,
		sim.ConsensusValidity, sim.ConsensusAgreement, sim.ConsensusTermination, sim.RoundOnce,
		omegatest.Leadership, omegatest.Progress, leadertest.Leadership,
		stage.NonTriviality, stage.Progress,
	}, e.Breaks)
}
