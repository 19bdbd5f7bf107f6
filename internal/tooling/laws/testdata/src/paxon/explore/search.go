package explore // want "plan.go is missing: correct the table laws.Layers"

import "paxon/seasons"

var _ seasons.Variant
