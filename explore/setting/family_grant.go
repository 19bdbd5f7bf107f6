package setting

// ofGrant has the searches of the season grant, on three regions with whole blocks.
func ofGrant() []Row {
	return []Row{
		{one(Consensus, "grant", 1, 1, 1), 2817, 12078, 21, false},
		{one(Consensus, "grant", 0, 0, 1, 1), 465433, 2133205, 29, true},
		{one(Register, "grant", 1, 1, 1), 24161, 112511, 27, true},
	}
}
