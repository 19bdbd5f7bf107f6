package tob

func offer(t *TOB, s Leading) bool {
	return t.Offers != nil && s.turns > 0 // want "turns is private to package tob"
}
