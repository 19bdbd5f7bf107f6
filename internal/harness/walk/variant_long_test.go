//go:build long

package walk

import (
	"testing"
	"time"

	"paxon/seasons/catalog"
)

var withVariants = []Subject{Broadcast, Machine}

// After the replacement, a quorum needs the newcomer.
func TestEachSeasonIsRestartedReplacedAndRestored(t *testing.T) {
	all := variants()
	for _, season := range catalog.SeasonGrades() {
		if season.Grade.Below(catalog.Experimental) {
			continue
		}
		t.Run(season.Name, func(t *testing.T) {
			story(t, Setting{Founders: 3, Variant: all[season.Name][0]}, withVariants,
				Step{Do: Cycle, P: 1}, Step{Do: Cycle, P: 1, N: 2, Away: absence},
				Step{Do: Lose, P: 1}, Step{Do: Replace, P: 1, Q: 5}, Step{Do: Kill, P: 3},
				Step{Do: Backup, P: 5}, Step{Do: Restore, N: 3}, Step{Do: Cycle, P: 2})
		})
	}
}

func TestNoProcessBehindACutLinkIsReadyInVain(t *testing.T) {
	for _, variant := range []string{"paxos", "fall", "winter", "summer", "cheap", catalog.Default} {
		t.Run(variant, func(t *testing.T) {
			story(t, Setting{Founders: 3, Variant: variant, Tended: true}, withVariants,
				Step{Do: Cut, P: 1, Q: 3})
		})
	}
}

func TestTheLastTwoProcessesOfSummerAreCutApart(t *testing.T) {
	story(t, Setting{Founders: 3, Variant: "summer", Tended: true}, withVariants,
		Step{Do: Kill, P: 1}, Step{Do: Cut, P: 2, Q: 3})
}

func TestADemotedProcessIsNotReadyWithoutTheLastMember(t *testing.T) {
	story(t, Setting{Founders: 3, Variant: "cheap+fall+spring"}, withVariants,
		Step{Do: Kill, P: 3}, Step{Do: Kill, P: 1}, Step{Do: Start, P: 3})
}

// The leader demotes a member after about twice suspect. The member returns before, meanwhile, or after.
func TestAMemberThatReturnsDuringItsDemotionIsReadyOnlyWithItsVote(t *testing.T) {
	for away := 2*suspect - heartbeat; away < 3*suspect+heartbeat; away += heartbeat / 2 {
		t.Run(away.String(), func(t *testing.T) {
			story(t, Setting{Founders: 3, Variant: "cheap+fall+spring"}, []Subject{Broadcast},
				Step{Do: Cycle, P: 1, N: 1, Away: away})
		})
	}
}

func TestFullLinksTakeNoReadinessAway(t *testing.T) {
	story(t, thinThree, everything, Step{Do: Overload, P: 3})
}

func TestANewcomerKnowsOnlyFoundersThatHaveLeft(t *testing.T) {
	story(t, Setting{Founders: 3}, everything,
		Step{Do: ReplaceAll, Q: 4}, Step{Do: Lose, P: 4}, Step{Do: Replace, P: 4, Q: 7})
}

// Two votes need three acceptors, of which one is the auxiliary.
func TestCheapWithTwoVotesReplacesAMachine(t *testing.T) {
	story(t, Setting{Founders: 3, Variant: "cheap+fall+spring+two-votes"}, withVariants,
		Step{Do: Announce, P: 1}, Step{Do: Lose, P: 3}, Step{Do: Replace, P: 3, Q: 5})
}

// p3 is down for longer than a demotion takes.
func TestCheapKeepsAMemberUntilItsSuccessorComes(t *testing.T) {
	cheap := Setting{Founders: 3, Variant: "cheap+fall+spring"}
	replace := Step{Do: Replace, P: 3, Q: 5, N: Late}
	t.Run("cancelled", func(t *testing.T) {
		story(t, cheap, withVariants, replace,
			Step{Do: Kill, P: 3, Haste: 5 * suspect}, Step{Do: Start, P: 3}, Step{Do: Cancel},
			Step{Do: Kill, P: 1})
	})
	t.Run("completed", func(t *testing.T) {
		story(t, cheap, withVariants, replace,
			Step{Do: Lose, P: 3, Haste: 5 * suspect}, Step{Do: Start, P: 5}, Step{Do: Kill, P: 1})
	})
}

// p5 is demoted, and stays down. It is no successor of p3, so the cluster soon does without p3 and p2.
func TestCheapKeepsNoDeadMemberForADemotedOne(t *testing.T) {
	cheap := Setting{Founders: 5, Variant: "cheap+fall+spring"}
	t.Run("removed", func(t *testing.T) {
		story(t, cheap, withVariants,
			Step{Do: Kill, P: 5}, Step{Do: Remove, P: 3}, Step{Do: Kill, P: 3}, Step{Do: Kill, P: 2})
	})
	t.Run("replaced", func(t *testing.T) {
		story(t, cheap, withVariants,
			Step{Do: Kill, P: 5}, Step{Do: Replace, P: 3, Q: 7, N: Late}, Step{Do: Kill, P: 3},
			Step{Do: Start, P: 7})
	})
}

// p7 has its number, and ends before the leader has met it. So it is a successor that has not come.
func TestCheapKeepsAMemberForAJoinerThatNeverConnected(t *testing.T) {
	cheap := Setting{Founders: 3, Variant: "cheap+fall+spring", Tended: true}
	story(t, cheap, []Subject{Machine},
		Step{Do: Join, Q: 5, N: AsMember}, Step{Do: Join, Q: 7, N: AsMember, Haste: time.Millisecond},
		Step{Do: Kill, P: 7}, Step{Do: Replace, P: 5, Q: 7, N: Known}, Step{Do: Stop, P: 5})
}
