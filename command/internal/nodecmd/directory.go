package nodecmd

import (
	"strings"

	"paxon/node"
	"paxon/node/storage"
	"paxon/seasons"
)

// checkDirectory is Config.CheckDirectory, which also accepts a state machine on the variant of the file.
// Package machine appends its settings to the variant's name, and a file does not have those.
func checkDirectory(c node.Config, variant seasons.Variant) error {
	stored := storedVariant(c)
	isMachine := strings.HasPrefix(stored, variant.Name+", machine ")
	if isMachine {
		variant.Name = stored
		c.Options = new(c.EffectiveOptions())
		c.Variant, c.Composition = "", &variant
	}
	return c.CheckDirectory()
}

// storedVariant returns the name of the variant in the directory, or "". CheckDirectory reports the errors.
func storedVariant(c node.Config) string {
	if c.Enrolls() {
		join, _ := storage.ReadJoin(c.Dir, c.Storage)
		return join.Variant
	}
	name, _ := storage.Inspect(c.Dir, storage.Identity{Cluster: c.Cluster, Process: c.Process}, c.Storage)
	return name
}
