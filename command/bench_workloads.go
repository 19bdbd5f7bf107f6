//go:build !js

package command

import (
	"strings"

	"github.com/spf13/pflag"

	"paxon/bench/tables"
	"paxon/command/internal/benchcmd"
)

// addWorkloadFlags adds the flags about the workloads of YCSB.
func addWorkloadFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringSliceVar(&o.Workloads, "workload", nil, "with --table kv: core workloads of YCSB, instead of "+
		"writes and reads alone, with records of 1000 bytes or --size: a `LIST` of "+
		strings.Join(tables.Workloads(), ", "))
	f.StringVar(&o.Distribution, "distribution", "", "how messages spread over --keys: uniform or zipfian, "+
		"with --workload also latest (default uniform, or that of the workload)")
}

// addMixFlags adds the flags that give a load keys and reads.
func addMixFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringSliceVar(&o.Conflicts, "conflicts", nil, "percent of the writes that go to one hot key: "+
		"a `LIST`; each other write has a key of its own, or one of --keys if that is given")
	f.StringSliceVar(&o.Locality, "locality", nil, "percent of the messages that come from the home of "+
		"their key: a `LIST`; --at divides the keys among the homes")
	f.StringSliceVar(&o.Reads, "reads", nil, "percent of the messages that are linearizable reads: a `LIST`")
}
