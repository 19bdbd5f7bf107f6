package sim

import "paxon/seasons"

func lies(v seasons.Variant) bool { return v.Liars != nil && v.Name != "paxos" && offers(nil) }
