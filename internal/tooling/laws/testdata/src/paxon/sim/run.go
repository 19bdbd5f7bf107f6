package sim

import (
	"strings"

	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/seasons/fast" // want "import of paxon/seasons/fast in a shared file: choose in plan.go"
)

type config struct {
	*seasons.Variant
	Memory string
}

func leaks(c config, m any) []bool {
	switch c.Name { // want "test of Variant.Name"
	}
	return []bool{
		m == fast.Offer{},                // want "use of package fast"
		c.Liars != nil,                   // want "use of Variant.Liars"
		c.Variant.Memory,                 // want "use of Variant.Memory"
		len(c.Properties) > 0,            // want "use of Variant.Properties"
		"fast" == c.Name,                 // want "test of Variant.Name"
		strings.Contains(c.Name, "fast"), // want "test of Variant.Name"
	}
}

func fine(c config, stored string) []bool {
	return []bool{
		lies(*c.Variant), c.Recovers, c.Memory != "", c.Name == "", c.Name == stored,
		c.Name+" runs" == stored, stored == catalog.Default,
	}
}
