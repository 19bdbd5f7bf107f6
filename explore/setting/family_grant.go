package setting

// ofGrant has the searches of the season grant, on three regions with whole blocks.
func ofGrant() []Row {
	return []Row{
		{one(Consensus, "grant", 1, 1, 1), 45444, 203862, 33, false},
		{one(Consensus, "grant", 0, 0, 1, 1), 465433, 2133205, 29, true},
		{one(Register, "grant", 1, 1, 1), 446498, 2192114, 35, true},
	}
}
