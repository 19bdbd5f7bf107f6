package benchcmd

import (
	"slices"
	"strings"

	"paxon/bench/tables"
	"paxon/command/internal/cli"
)

// WorkloadOptions are the flags of paxon bench that are about workloads of YCSB.
type WorkloadOptions struct {
	Workloads    []string
	Distribution string
}

// recordSize is YCSB's default: ten fields of 100 bytes.
const recordSize = 1000

// planWorkloads completes what --table measures with workloads.
func (o *Options) planWorkloads(c *tables.Config) error {
	if flag := o.firstOf("workload", "distribution"); flag != "" && !slices.Contains(c.Tables, "kv") {
		return cli.Usagef("--%s with --table %s: expected --table kv", flag, o.Table)
	}
	for _, name := range o.Workloads {
		name = strings.TrimPrefix(strings.ToLower(strings.TrimSpace(name)), "workload")
		if !slices.Contains(c.Workloads, name) {
			c.Workloads = append(c.Workloads, name)
		}
	}
	c.Distribution = strings.ToLower(strings.TrimSpace(o.Distribution))
	if len(c.Workloads) > 0 && !o.given("size") {
		c.Size = recordSize
	}
	return nil
}
