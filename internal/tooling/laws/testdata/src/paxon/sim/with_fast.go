package sim

import "paxon/seasons/fast"

func offers(m any) bool { return m == fast.Offer{} }
