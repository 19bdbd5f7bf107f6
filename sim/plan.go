package sim

import (
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/tob"
)

// This is the only file that chooses by the seasons of a variant. The code behind each choice is in the files
// named with_*.go. All other files read the plan.

// plan is what the simulator does with a variant: which faults its runs have, which properties they check,
// and which marks they must make.
type plan struct {
	name  string
	parts *seasons.Variant // For Monitor.Build.
	roles *seasons.Roles   // Nil if each process has all of them.

	// Faults.
	tolerance
	failsOver  bool // Its Ω may have the part failover.
	trust      trust
	medium     medium
	membership membership
	stride     func(processes int) int // As Variant.Stride.

	// Properties, beside those that depend on trust.
	relaxed relaxed
	unknown error           // Of a relaxation that does not exist.
	quorums process.Quorums // The rule that RWC follows, nil if all quorums meet.
	judged  []string        // Those that the seasons' own judges check.
	// preordered says that TO6 applies.
	preordered bool
	strict     bool // As Variant.StrictChecks.

	// Marks, beside those that depend on the fields above.
	permission bool     // Rounds of number 0 occur.
	rare       []Mark   // They are waived.
	rareNames  []string // As Variant.Rare.
	fixed      string   // As Variant.Fixed.
	oddQuorums bool     // They may fit only some numbers of members.
	undeposed  bool     // A process may lead alone, or the others may be no quorum without the leader.
	ownParts   bool     // Variant.Own has some.
}

// planFor makes the plan of a variant.
func planFor(v seasons.Variant) *plan {
	p := &plan{
		name: v.Name, parts: &v, roles: v.Roles,
		recovers: v.Recovers, stable: v.Storage == seasons.Stable, crashes: v.Crashes,
		byNumber: v.Enough == nil && v.Roles == nil, progresses: v.Progresses, fits: v.Fits,
		trust: honest{}, medium: copies{}, membership: plainMembers{}, stride: v.Stride,
		failsOver: v.Liars == nil,
		quorums:   v.Enough, judged: v.Properties, preordered: v.Preordered, strict: v.StrictChecks(),
		permission: v.Permission, rareNames: v.Rare, fixed: v.Fixed, oddQuorums: v.Quorums != nil,
		ownParts: len(v.Own) > 0, undeposed: v.Disks || v.Roles.Assisted() || v.Quorums != nil,
	}
	p.relaxed, p.unknown = relaxedBy(v.Relaxes)
	if v.Liars != nil {
		p.trust = lyingAllowed{&v}
	}
	switch disks := (sharedDisks{majorityLeads: v.MajorityLeads}); {
	case v.Disks && v.Memory:
		p.medium, p.quorums = sharedMemory{disks}, nil
	case v.Disks:
		p.medium, p.quorums = disks, nil
	case v.Rows:
		p.medium = sharedRows{}
	}
	if v.Roles.Assisted() {
		p.membership = auxiliaries{v.Roles}
	} else if v.Roles != nil {
		p.membership = separateRoles{roles: v.Roles}
	}
	if v.Preordered { // Each message has a frame of its own.
		p.rare = []Mark{RunWhole}
	}
	return p
}

// tolerance says which crashes a variant tolerates.
type tolerance struct {
	recovers   bool                    // A crashed process may restart.
	stable     bool                    // It then finds what it has stored.
	crashes    func(processes int) int // How many may ever crash, nil for all.
	byNumber   bool                    // It does not matter which those are.
	progresses func(all, correct []process.ID) bool
	fits       func(c tob.Configuration) error
}

// trust is how a faulty process behaves. In plain Paxos it only crashes.
type trust interface {
	demanding
	// admits returns an error unless so many of some processes may lie.
	admits(variant string, processes, liars int) error
	// check returns an error if the level of a schedule cannot be played.
	check(variant string, s Schedule) error
	// equip prepares a new world, and open prepares that of a Session further.
	equip(w *World)
	open(w *World)
	// enrol gives a new outsider what it needs to be believed.
	enrol(c *outsider, processes int)
	// layered adapts the limits of a Layered run.
	layered(l *tob.Limits)
	// assume and watch add properties: those of observations, and those that need the monitor's world.
	assume(p *Properties, processes int)
	watch(m *Monitor, v seasons.Variant) seasons.Variant
	// properties replaces the lists of a Session, if other properties apply.
	properties(always, eventually []string) (_, _ []string)
}

// medium is where decisions are made. In plain Paxos the processes hold copies of the registers.
type medium interface {
	demanding
	// disks is the number of shared disks in a run that asks for some.
	disks(asked int) int
	// check returns an error if the disks or the level of a schedule do not fit.
	check(variant string, s Schedule) error
	// equip prepares a new world.
	equip(w *World, l tob.Limits)
	// draw puts the faults of the medium on the calendar, and replay has them follow a schedule.
	draw(r *runner)
	replay(p *player)
	// found completes the first configuration of a run with edits.
	found(c *tob.Configuration, disks int)
	// configured is the configuration that the registers of a process really use. They were given c.
	configured(h seasons.Host, c register.Config) register.Config
	// demandKept fails unless the instances below end outlast a process that leaves.
	demandKept(e *editing, leaver process.ID, end register.Instance)
}

// membership is which faults a configuration survives. In plain Paxos that depends on its members alone.
type membership interface {
	demanding
	// auxiliary reports whether a founder holds copies only while a member is down.
	auxiliary(p process.ID) bool
	// tolerates reports whether a variant is safe and live in one configuration.
	tolerates(t *tolerance, c tob.Configuration, o outage) bool
	// stages lists the configurations that are in force on the way to the goal of c.
	stages(c tob.Configuration) []tob.Configuration
	// counts reports whether an edit that adds a process is in force in c.
	counts(c tob.Configuration, p process.ID) bool
	// survives reports whether the others can go on if a process fails for good right now.
	survives(e *editing, p process.ID) bool
}

// demanding is a choice of the plan that makes further marks, or rules some out.
type demanding interface{ demand(d *demands) }

// demands returns the marks that runs of a part must make, with so many liars.
func (p *plan) demands(part Part, liars int) *demands {
	d := plainDemands(p, part, liars)
	for _, choice := range []demanding{p.trust, p.medium, p.membership, p.relaxed} {
		choice.demand(d)
	}
	for _, mark := range p.rare {
		d.waive(mark)
	}
	d.waiveNamed(p.rareNames)
	return d
}
