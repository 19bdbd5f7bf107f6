//go:build !js

package command

import (
	"github.com/spf13/pflag"

	"paxon/command/internal/benchcmd"
)

func addCheckFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.BoolVar(&o.Check, "check", false,
		"with --figure or --table: compare with the claims of the paper, and simulated values with those "+
			"expected; of a table, only what is simulated")
	f.StringVar(&o.Record, "record", "",
		"with --figure or --table: write the simulated values into the existing directory `DIR`")
	f.StringVar(&o.Expected, "expected", "",
		"with --check: `DIR` of the expected values (default those of Paxon)")
}
