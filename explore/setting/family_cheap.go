package setting

func ofCheap() []Row { return nil }
func fallenOfCheap() []Fallen { return nil }
