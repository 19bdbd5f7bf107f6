//go:build !js

package command

import (
	"github.com/spf13/pflag"

	"paxon/command/internal/benchcmd"
)

// addStudyFlags adds the flags with which a study compares systems, under the conditions that it needs.
func addStudyFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringSliceVar(&o.Peer, "peer", nil,
		"also measure other systems: a `LIST` of etcd-raft, hashicorp, dragonboat, nats and others, or all")
	f.StringVar(&o.PeersProgram, "peers-program", "", "with --peer: `PROGRAM` that has these systems "+
		"(default paxon-peers, or a new one in a clone of the repository); "+
		"make it with go build -C bench/peers -o PROGRAM")
	f.BoolVar(&o.Curve, "curve", false, "raise the rate until the cluster no longer keeps up, "+
		"and draw latency against throughput; with --rate, measure these rates")
	f.StringVar(&o.Arrivals, "arrivals", "poisson", "with --rate and --curve: when messages are due, "+
		"poisson (as from many independent clients) or even")
	f.StringVar(&o.Kill, "kill", "", "measure how long a client waits after faults: a list of none, "+
		"sigterm, sigkill, freeze, drop, limp, roll, pause, loop and majority, or all; "+
		"or kill a process during each "+
		"measurement of speed: leader@50% or other@50%, with --simulated also p3@50% or a place")
	f.IntVar(&o.Bench.Busy, "busy", 0, "with a list of faults in --kill: run `N` busy programs meanwhile")
	f.DurationVar(&o.Bench.Timeline, "timeline", 0,
		"also show throughput and latency in slices of this `TIME` "+
			"(default 100ms with --kill, 10ms with faults)")
	f.DurationVar(&o.Bench.Suspicion, "suspicion", 0,
		"the heartbeat time-out of all systems; Paxon's failover does not wait for it "+
			"(default 1s, and ten of the longest round trips with --rtt; with faults each system's own)")
	f.BoolVar(&o.Bench.Client, "client", false, "run the load in a process of its own, "+
		"as a client over TCP, instead of in the processes that broadcast")
	f.StringVar(&o.Hosts, "hosts", "", "run the processes on the machines that `FILE` names, over ssh")
	f.StringVar(&o.LoadFrom, "load-from", "",
		"run the load on the machine of this `NAME` in --hosts, or at this place of --rtt")
}
