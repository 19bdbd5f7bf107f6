package spring

import (
	"slices"

	"paxon/leader"
	"paxon/omega"
	"paxon/process"
	"paxon/seasons"
)

// Season swaps the leader election of a variant for that of Fig. 17.
func Season() seasons.Season {
	return seasons.Season{
		Name:     "spring",
		Editable: true,
		Assumes:  "a correct majority; the other processes may crash and recover for ever",
		Apply: seasons.KeepProposerFirst(func(v seasons.Variant) seasons.Variant {
			v.MajorityLeads = true
			v = v.Replacing(v.Leader)
			v.Leader = func(h seasons.Host, o omega.Part) leader.Leader {
				list := h.TrustList(o)
				if list != nil && h.Net != nil {
					o = voter{o, list, h.Net.Self()}
				}
				return following{o, list, h}
			}
			return v
		}),
	}
}

// Elect makes the leader election of Fig. 17. The leader is the process that is named by at least majority
// outputs of Ω.
func Elect(o omega.Part, majority int) leader.Leader { return election{o, majority} }

type election struct {
	omega    omega.Part
	majority int
}

func (e election) Leader() (process.ID, bool) {
	outputs := e.omega.Outputs()
	for _, candidate := range outputs {
		votes := 0
		for _, output := range outputs {
			if output == candidate {
				votes++
			}
		}
		if candidate != 0 && votes >= e.majority {
			return candidate, true
		}
	}
	return 0, false
}

// ElectBy makes the leader election of Fig. 17 with quorums. The processes whose outputs name the leader
// must be enough for a read and for a write. If enough is nil, or if o is no omega.Sourced and does not
// tell whose its outputs are, a majority of the outputs decides.
func ElectBy(o omega.Part, all []process.ID, enough process.Quorums) leader.Leader {
	sourced, ok := o.(omega.Sourced)
	if !ok || enough == nil {
		return Elect(o, process.Majority(len(all)))
	}
	return quorate{o, sourced, all, enough}
}

type quorate struct {
	omega   omega.Part
	sourced omega.Sourced
	all     []process.ID
	enough  process.Quorums
}

func (e quorate) Leader() (process.ID, bool) {
	outputs := e.omega.Outputs()
	sources := e.sourced.Sources()
	if len(sources) != len(outputs) { // A wrapper has changed the outputs, and does not tell whose they are.
		return election{e.omega, process.Majority(len(e.all))}.Leader()
	}
	for _, candidate := range outputs {
		var by []process.ID
		for i, output := range outputs {
			if output == candidate && slices.Contains(e.all, sources[i]) {
				by = append(by, sources[i])
			}
		}
		if candidate != 0 && e.enough.Both(e.all, by) {
			return candidate, true
		}
	}
	return 0, false
}

// voter is an Ω whose own output is Trusted, also if a wrapper has replaced only that method.
type voter struct {
	omega.Part
	list omega.Sourced
	self process.ID
}

func (v voter) Outputs() []process.ID {
	trusted, ok := v.Trusted()
	if !ok {
		trusted = 0
	}
	outputs := v.Part.Outputs()
	if slices.ContainsFunc(outputs, func(p process.ID) bool { return p != trusted }) { // Sources allocates.
		sources := v.list.Sources()
		if i := slices.Index(sources, v.self); i >= 0 && len(sources) == len(outputs) {
			outputs[i] = trusted
		}
	}
	return outputs
}

// following is the election among the members of the next instance.
type following struct {
	omega omega.Part
	list  omega.Sourced // Nil if Ω shows none.
	host  seasons.Host
}

// Leader is none while the others name a newcomer that this process has no link to yet.
func (e following) Leader() (process.ID, bool) {
	if p, ok := e.named(); ok && e.host.Linked(p) {
		return p, true
	}
	return 0, false
}

func (e following) named() (process.ID, bool) {
	members, enough := e.host.Members(), e.host.Enough
	if e.list == nil || enough == nil && slices.Equal(members, e.host.Net.All()) {
		return election{e.omega, process.Majority(len(members))}.Leader()
	}
	if o, tells := e.list.(omega.Incumbency); tells && o.TrustsIncumbent() {
		return e.omega.Trusted()
	}
	return quorate{e.omega, e.list, members, enough}.Leader()
}
