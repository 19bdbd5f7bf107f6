//go:build long

package walk

import (
	"testing"

	"paxon/internal/tooling/bandwidth"
)

var thinThree = Setting{Founders: 3, Thin: 256 * bandwidth.Kbit}

func TestAnOperatorCanTrustAProcessThatIsReady(t *testing.T) {
	story(t, thinThree, everything, Step{Do: Roll, P: 3, Q: 2, N: 3 * window})
}

// Among five members the quorum never needs p1, which has the best rank.
func TestAProcessThatIsBehindTakesNoLeadership(t *testing.T) {
	story(t, Setting{Founders: 5, Thin: thinThree.Thin}, everything,
		Step{Do: Roll, P: 1, Q: 5, N: window - 1})
}

func TestADeadMemberLeavesOnAFullLink(t *testing.T) {
	story(t, thinThree, everything, Step{Do: Evict, P: 3})
	story(t, thinThree, everything, Step{Do: Evict, P: 3, Q: 4})
}

func TestASlowNonVoterKeepsNoFrozenLeader(t *testing.T) {
	story(t, thinThree, everything, Step{Do: Learn, P: 4}, Step{Do: Freeze, P: 4})
}

func TestAProcessOfAnEarlierClusterStopsNoMember(t *testing.T) {
	story(t, Setting{Founders: 3}, everything, Step{Do: Leftover}, Step{Do: Leftover, N: 1})
}
