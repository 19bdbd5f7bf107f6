package changes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"paxon/internal/killboard/brokencaspaxos"
)

// noAgeCheck is the mistake whose copies ignore ages and floors.
const noAgeCheck = "no-age-check"

// Mistakes are the parts of the gallery that the page's menu has, by their names there. Many others need a
// second key or a periodic timer. A call of brokencaspaxos.ByName would link them all into the page.
func Mistakes() map[string]Flaw {
	return map[string]Flaw{
		"cached-over-conflict":  brokencaspaxos.CachedOverConflict,
		"disjoint-quorums":      brokencaspaxos.DisjointQuorums,
		"empty-learner":         brokencaspaxos.EmptyLearner,
		"minority-accepts":      brokencaspaxos.MinorityAccepts,
		noAgeCheck:              brokencaspaxos.NoAgeCheck,
		"no-fast-forward":       brokencaspaxos.NoFastForward,
		"one-promise":           brokencaspaxos.OnePromise,
		"reads-without-writing": brokencaspaxos.ReadsWithoutWriting,
		"removed-at-a-quorum":   brokencaspaxos.RemovedAtAQuorum,
		"retries-blindly":       brokencaspaxos.RetriesBlindly,
		"rounds-restart":        brokencaspaxos.RoundsRestart,
	}
}

// mistakeNamed finds one of the mistakes.
func mistakeNamed(name string) (Flaw, error) {
	all := Mistakes()
	if all[name] == nil {
		return nil, fmt.Errorf("the page has no CASPaxos with the mistake %.40q: expected one of %s",
			name, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
	}
	return all[name], nil
}
