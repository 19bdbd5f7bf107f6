package killboard

func stores() []Entry { return nil }
