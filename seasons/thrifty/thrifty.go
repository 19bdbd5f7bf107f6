package thrifty

import (
	"paxon/register"
	"paxon/seasons"
	"paxon/seasons/spare"
)

// Season makes a proposer ask one quorum first.
func Season() seasons.Season {
	const offers = "thrifty spares acceptors the requests of a leader, and fast rounds bypass the leader"
	return seasons.Season{
		Name:        "thrifty",
		Editable:    true,
		Assumes:     "that acceptors are about equally fast and rarely fail, for speed alone",
		Contradicts: seasons.NeedsAcceptors(map[string]string{"fast": offers}),
		Apply: seasons.KeepSurveys(func(v seasons.Variant) seasons.Variant {
			return spare.Apply(v, spare.Policy{Enough: register.Config.Quorum})
		}),
	}
}
