package node

import (
	"fmt"
	"strings"

	"paxon/caspaxos"
	"paxon/node/storage"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/wire"
)

// A program may give its composition any name. So a Survivor takes the layout of a directory from the facts
// that its process has stored.

// holdsRegisters reports whether a directory has the records of CASPaxos. Only a directory that no process
// has stamped is judged by its variant.
func holdsRegisters(id storage.Identity) bool {
	if id.Records == "" {
		return strings.HasPrefix(id.Variant, "caspaxos")
	}
	return strings.HasPrefix(id.Records, fmt.Sprint(caspaxos.Format, "-"))
}

// storedBy returns a composition of the catalog with the format of records that a directory states. Without
// one it returns plain Paxos, whose records every composition begins with.
func storedBy(id storage.Identity) (seasons.Variant, *wire.Codec, error) {
	var candidates []seasons.Variant
	name, _, _ := strings.Cut(id.Variant, ", ") // Without the machine.
	if v, err := catalog.ByName(name); err == nil {
		candidates = append(candidates, v) // The catalog does not list all combinations.
	}
	for _, e := range catalog.Family() {
		candidates = append(candidates, e.Variant)
	}
	for _, v := range candidates {
		records, err := wire.New(wire.Vmihailenco, anys(v.Records())...)
		if err != nil || recordFormat(v, records) == id.Records {
			return v, records, err
		}
	}
	records, err := wire.New(wire.Vmihailenco, anys(seasons.Records())...)
	return seasons.Paxos(), records, err
}
