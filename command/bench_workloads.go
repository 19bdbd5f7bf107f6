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
	f.StringVar(&o.Distribution, "distribution", "", "with --workload: how requests spread over records, "+
		strings.Join(tables.Distributions(), ", ")+" (default that of the workload)")
}
