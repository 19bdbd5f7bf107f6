package sim

import (
	"math/bits"
	"slices"

	"paxon/process"
	"paxon/seasons"
	"paxon/tob"
)

// auxiliaries is the membership of a variant with auxiliaries. Its assumptions depend on the time of a
// failure. Any main process may be the only member for a while. So a run without edits takes only auxiliaries
// down for good. A run with edits also kills main processes, at moments when another one can take over.
type auxiliaries struct{ roles *seasons.Roles }

func (m auxiliaries) auxiliary(p process.ID) bool { return m.roles.Assists(p) }

// stages has c as well, because the auxiliaries change before the members do.
func (auxiliaries) stages(c tob.Configuration) []tob.Configuration {
	return append(plainMembers{}.stages(c), c)
}

// counts holds for a member that is demoted, too.
func (auxiliaries) counts(c tob.Configuration, p process.ID) bool {
	return slices.Contains(c.Members, p) || slices.Contains(c.Target, p)
}

// demand waives marks that are rare, because half of the spares are auxiliaries.
func (auxiliaries) demand(d *demands) { d.waive(StartedTableless, AllMoved, RetiredNamed) }

// tolerates holds for all members that demotions may leave.
func (auxiliaries) tolerates(_ *tolerance, c tob.Configuration, o outage) bool {
	dead := bits.OnesCount64((bitsOf(c.Members) | bitsOf(c.Target)) & o.dead)
	return dead == 0 ||
		bitsOf(c.Members)&^o.dead != 0 && dead <= len(c.Auxiliaries) && bitsOf(c.Auxiliaries)&o.dead == 0
}

// waitsForDemotions reports whether an edit only removes auxiliaries, while no other one is under way. No
// earlier death rules it out: the leader must keep an auxiliary for as long as that stands in.
func (e *editing) waitsForDemotions(call *editCall) bool {
	c := e.chain.latest()
	return len(call.Remove) > 0 && len(call.named()) == len(call.Remove) &&
		bitsOf(call.Remove)&^bitsOf(c.Auxiliaries) == 0 && len(call.rivals) == 0 && e.proposed == nil &&
		bitsOf(c.Members)&^bitsOf(c.Goal()) == 0
}

// survives reports whether another main process can go on if p fails for good. The auxiliaries must still
// answer for all that this heir lacks. The heir must be a member there, and in each proposed configuration.
func (m auxiliaries) survives(e *editing, p process.ID) bool {
	if m.auxiliary(p) {
		return true
	}
	return slices.ContainsFunc(e.world.hosts, func(heir *Host) bool {
		ahead := func(h *Host) bool { return e.keeps(h) > e.keeps(heir) }
		without := func(c tob.Configuration) bool { return !slices.Contains(c.Members, heir.id) }
		since := e.chain[e.chain.at(e.keeps(heir)).Epoch:]
		return heir.id != p && !e.gone[heir.id] && !slices.ContainsFunc(e.world.hosts, ahead) &&
			!slices.ContainsFunc(slices.Concat(since, e.proposed), without)
	})
}
