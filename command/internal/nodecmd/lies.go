package nodecmd

import (
	"math/rand/v2"

	"github.com/sirupsen/logrus"

	"paxon/command/internal/cli"
	"paxon/node"
	"paxon/sim/liar"
)

// corrupt makes the process of a configuration lie, if the flag asks for that.
func (n Node) corrupt(config *node.Config, log logrus.FieldLogger) error {
	if n.Lies == "" {
		return nil
	}
	lies, err := liar.Parse(n.Lies)
	if err != nil {
		return cli.Usagef("--lies: %w", err)
	}
	variant, err := n.Program.Catalog.ByName(config.Complete().Variant)
	if err != nil {
		return err
	}
	if variant.Liars == nil {
		return cli.Usagef("--lies with %s: expected a Byzantine variant, such as byzantine+fall",
			variant.Name)
	}
	seed := rand.Uint64()
	log.WithFields(logrus.Fields{"lies": n.Lies, "seed": seed}).Warn("this process lies, for a test")
	told := func(text string) { log.Info(text) }
	lying := liar.Variant(variant, liar.Config{Lies: lies, Seed: seed, Told: told})
	config.Variant, config.Composition = lying.Name, &lying
	return nil
}
