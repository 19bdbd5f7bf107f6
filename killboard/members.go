package killboard

func memberships() []Entry { return nil }
