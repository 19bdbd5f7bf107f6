package changes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"paxon/caspaxos/caspaxostest/broken"
)

// noAgeCheck is the mistake whose copies ignore ages and floors.
const noAgeCheck = "no-age-check"

// mistakes are the parts of the gallery that the page's menu has, by their names there. Many others need a
// second key or a periodic timer. A call of broken.ByName would link them all into the page.
func mistakes() map[string]flaw {
	return map[string]flaw{
		"cached-over-conflict":  broken.CachedOverConflict,
		"disjoint-quorums":      broken.DisjointQuorums,
		"empty-learner":         broken.EmptyLearner,
		"minority-accepts":      broken.MinorityAccepts,
		noAgeCheck:              broken.NoAgeCheck,
		"no-fast-forward":       broken.NoFastForward,
		"one-promise":           broken.OnePromise,
		"reads-without-writing": broken.ReadsWithoutWriting,
		"removed-at-a-quorum":   broken.RemovedAtAQuorum,
		"retries-blindly":       broken.RetriesBlindly,
		"rounds-restart":        broken.RoundsRestart,
	}
}

// mistakeNamed finds one of the mistakes.
func mistakeNamed(name string) (flaw, error) {
	all := mistakes()
	if all[name] == nil {
		return nil, fmt.Errorf("the page has no CASPaxos with the mistake %.40q: expected one of %s",
			name, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
	}
	return all[name], nil
}
