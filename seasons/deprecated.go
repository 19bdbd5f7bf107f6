package seasons

import (
	"fmt"
	"maps"
	"slices"
)

// NeedsAcceptors is the Season.Contradicts of a season that needs processes as acceptors, in fixed quorums.
// It adds Winter, Summer and Grant to the others.
//
// Deprecated: Put the claim Acceptors into Season.Needs. It also covers seasons that are not built in.
func NeedsAcceptors(others map[string]string) map[string]string {
	all := map[string]string{
		"winter": "the quorums of winter change while an operation is in flight",
		"summer": "the acceptors of summer are disks, which send nothing and are all asked",
		"grant":  "the acceptors of grant are regions of memory, which send nothing and are all asked",
	}
	maps.Copy(all, others)
	return all
}

// outdated is the reason why a season without claims refuses mencius, and empty if it does not. The lists of
// such a season may be older than mencius. If they name a season that writes in the lowest round, or without
// the leader, the reason holds for mencius too.
func (s Season) outdated(other Season) string {
	later := other.Name == "mencius" && slices.Contains(other.Takes, LowestRound)
	if !later || len(s.Takes)+len(s.Needs) > 0 {
		return ""
	}
	for _, name := range []string{"fast", "first-round"} {
		if s.Contradicts[name] != "" || slices.Contains(s.Excludes, name) {
			return fmt.Sprintf("%s refuses %s, and mencius writes in the lowest round as well: "+
				"state Takes or Needs for %s, and its claims decide", s.Name, name, s.Name)
		}
	}
	return ""
}
