package catalog

import (
	"paxon/register"
	"paxon/seasons/hash"
)

// StandsIn reports whether the content of a copy only stands for a value that other copies hold. Such bytes
// are never decided. It is for readers of a directory, which do not run its variant.
func StandsIn(v register.Value) bool { return hash.Is(v) }
