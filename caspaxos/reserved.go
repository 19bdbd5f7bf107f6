package caspaxos

// Reserved reports whether the cell is of the register that holds the configuration, and of no client's key.
func (c Cell) Reserved() bool { return c.Key == configurationKey }
