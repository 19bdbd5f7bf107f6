package cheap

import (
	"slices"

	"paxon/omega"
	"paxon/process"
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/remote"
	"paxon/seasons/spare"
	"paxon/tob"
)

// Auxiliary reports whether a process is an auxiliary: its number is even. So a process knows its role before
// it knows any configuration, and no setting can contradict that.
func Auxiliary(p process.ID) bool { return p%2 == 0 }

// Season makes every second process an auxiliary.
func Season() seasons.Season {
	return seasons.Season{
		Name:     "cheap",
		Editable: true,
		Assumes: "that the main processes, which have odd numbers, fail one at a time: the others must " +
			"demote a failed one, and a returning one must catch up, before the next fails for good",
		Takes: []seasons.Claim{seasons.AskingAll, seasons.FixedAcceptors, seasons.Proposers},
		// The main processes must be a quorum at every size, as they are of majorities.
		Needs: []seasons.Claim{
			seasons.Acceptors, seasons.MajorityQuorums, seasons.WholeValues, seasons.OneLeader,
		},
		Departs:     "cheap asks the main processes alone, lets only them lead, and demotes one that fails",
		Contradicts: map[string]string{"lease": "the auxiliaries would grant leases all the time"},
		Apply:       seasons.KeepSurveys(apply),
	}
}

func apply(regular seasons.Variant) seasons.Variant {
	v := remote.Apply(regular, &seasons.Roles{Auxiliary: Auxiliary})
	v = watch(spare.Apply(v, spare.Policy{Enough: register.Config.Quorum, Forgives: true}))
	v.AwaitsLeaderDisk = true // The leader is a main process, and a long value goes to an auxiliary late.
	detect, broadcast := v.Omega, v.Broadcast
	v.Omega = func(
		h seasons.Host, net process.Net[omega.Heartbeat], c omega.Config, hooks omega.Hooks,
	) omega.Part {
		part := detect(h, net, c, hooks)
		if list := h.TrustList(part); list != nil {
			seasons.Meet[silence](h).start(h.Clock, net, list, c)
		}
		return part
	}
	v.Broadcast = func(h seasons.Host, parts tob.Parts) *tob.TOB {
		if parts.Editing.Failed == nil {
			parts.Editing.Failed = seasons.Meet[silence](h).failed
		}
		parts.Editing.Hold = allHold
		return broadcast(h, parts)
	}
	return v
}

// allHold is tob.Editing.Hold. Any one member may be the last.
func allHold(members []process.ID, progress func(p process.ID) omega.Progress, below register.Instance) bool {
	lacks := func(p process.ID) bool { return progress(p).Stable < uint64(below) }
	return !slices.ContainsFunc(members, lacks)
}
