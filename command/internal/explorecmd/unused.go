package explorecmd

import (
	"fmt"
	"slices"

	"paxon/explore/setting"
	"paxon/seasons"
)

// checkUse refuses the flags that a valid setting has no use for. Package setting lets them pass, because
// saved schedules may have their values.
func (o *Options) checkUse() error {
	switch {
	case o.Recoveries > 0 && o.Crashes == 0:
		return fmt.Errorf("--recoveries %d without a crash: expected --crashes 1 or more", o.Recoveries)
	case o.Together > 1 && sum(o.Broadcasts) < 2:
		return fmt.Errorf("--together %d with %s: expected more, such as --broadcasts %[1]d",
			o.Together, count(sum(o.Broadcasts), "message", "messages"))
	case o.Part == setting.CASPaxos && !o.given("proposers"):
		return o.checkUseInCASPaxos()
	case !o.given("proposers"):
		return nil
	case o.Liar > 0 || o.Part != setting.Register && o.Part != setting.Consensus:
		return fmt.Errorf("--proposers with part %s of %s: it is for registers and consensus without a liar",
			o.Part, o.Variant)
	case len(o.proposing()) > 0 && len(o.proposing()) != o.Proposers:
		return fmt.Errorf("--proposers %d with --rounds %s, which has %s: expected one number of rounds, "+
			"or the list alone",
			o.Proposers, o.Text.Rounds, count(len(o.proposing()), "proposer", "proposers"))
	}
	return nil
}

func (o *Options) checkUseInCASPaxos() error {
	v, _ := o.variant()
	switch {
	case o.Instances != 1:
		return fmt.Errorf("--instances %d with --part caspaxos: expected 1, as --changes are for one key",
			o.Instances)
	case v.Quorums != nil:
		return fmt.Errorf("--variant %s with --part caspaxos, which has its own quorums: expected --quorums "+
			"and a variant such as paxos", v.Name)
	case len(o.Quorums) > 0 && v.Recovers && v.Storage != seasons.Stable:
		return fmt.Errorf("--quorums with %s, whose quorums must allow for lost storage: expected none, "+
			"or a variant such as paxos", v.Name)
	}
	return nil
}

// proposing is the rounds of the processes that have any.
func (o *Options) proposing() []int {
	return slices.DeleteFunc(slices.Clone(o.Rounds), func(rounds int) bool { return rounds == 0 })
}
