package seasons

import "maps"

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
