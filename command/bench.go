//go:build !js

package command

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/bench"
	"paxon/command/internal/benchcmd"
	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/seasons/catalog"
)

const benchHelp = `Measure clusters on this machine: messages and megabytes delivered per second,
latencies, CPU time, memory, fsyncs and bytes on the network. Between the
measurements the command measures what the machine allows: fsyncs, loopback TCP,
memory copies and hashes.

--quick is a good start: it takes two minutes at most. Give --dir on the disk
that you want to measure.

Flags that take a LIST are combined: each combination is a point. Each point is
measured --repeat times, each time on a new cluster. The table has the median,
with the least and the greatest value in brackets. After Ctrl-C or a failure,
the table and the files have the measurements that were finished.

Each finished repetition of a point or of --table seasons is saved at once. A run
without --resume gets a new file in paxon/bench of your cache directory, on Linux
~/.cache/paxon/bench. That file is kept for 30 days. To continue or redraw the
run, repeat the command with --resume FILE. Any later build redraws a finished run,
also on another machine.

The load is a closed loop by default: each broadcaster has --outstanding
messages in flight. With --callers each message in flight has a goroutine, which
calls Broadcast. With --rate the load is an open loop: messages are due at that
rate, and latencies count from when a message is due.

--conflicts, --locality, --reads, --keys and --distribution give the messages keys,
and make some of them reads. --at can divide the load among the places of --rtt,
and move it. A further table then has the latencies of each place.

"Of the limit" compares with the machine. With one message in flight it is the
median latency, divided by the time that an fsync and the round trips take.
Otherwise it is the share of the bandwidth of fsynced writes, or of loopback TCP
if fsync is off, or of a leader's link if --bandwidth allows less.

With --bandwidth a second table has the throughput as a share of what a leader's
link allows, the bytes on the busiest link for each delivered byte, and the
changes of leader.

After each measurement, all processes must have delivered the same messages in
the same order, each once.

--simulated predicts the points for a cluster that you do not own. The real parts
run in virtual time, and each process has a machine of its own. The table names
the bottleneck. Trust the rows that --bandwidth or --rtt limits. The others say
that they follow from the assumed costs, which --costs changes. --kill and --slow
add a fault.

--kill with a list of faults measures how long a client at a follower waits when
the leader stops, is killed, freezes, is cut off or limps, during a rolling
restart, when all processes pause, in a crash loop, and with a lost majority.
It also counts the changes of leader.
The defaults are then one message in flight, fsync, and 3 repetitions of 1s.

--figure measures a figure of the paper "Deconstructing Paxos" instead, and
--table a table about the store. With --figure, --variant adds lines for
variants of your choice, and --processes replaces the numbers of processes.
--table seasons compares the five variants of the paper; --variant adds others.
--table regions simulates the latency of every variant between regions.
--table engines compares the engine ordered of the store with the registers.
--table byzantine compares the Byzantine variants with fall+spring, and times
their recovery from a leader that lies.
--table memory compares shared memory with sockets on one machine, for messages of
64 bytes unless --size is given.
--table api compares the routes of the HTTP API with the engine.

Exit status: 0 only if the deliveries were correct, however slow they were.`

const benchExamples = `  paxon bench --quick

  # Combinations of loads, sizes and places.
  paxon bench --outstanding 1,64,1024 --size 16,1024,65536 --at leader,all --fsync on
  paxon bench --rate 1000,10000,100000 --processes 3,5,7 --json results.ndjson --plots plots
  paxon bench --variant fall+spring,paxos,crash-stop --window 1,16 --batch 1,1048576

  # Full links, beside etcd/raft.
  paxon bench --bandwidth 100Mbit --size 4096 --outstanding 64 --processes 3,5 --peer etcd-raft

  # Up to 99 machines, simulated.
  paxon bench --simulated --variant fall+spring,chain+fall+spring --processes 5,25,99 \
    --bandwidth 100Mbit --size 4096 --outstanding 64 --fsync off

  # The latency in each place against the share of conflicts, simulated.
  paxon bench --simulated --rtt places.csv --variant fall+spring,generalized --at all \
    --rate 10 --conflicts 0,2,25,100 --fsync on --plots plots

  # How long a client waits when the leader fails, beside three Raft libraries.
  paxon bench --kill all --peer all --plots plots

  # The figures of the paper, and the store beside etcd and Redis.
  paxon bench --figure all --scale paper --plots plots
  paxon bench --figure 23a --scale paper --variant spring,fall+spring
  go build -C bench/etcd -o /tmp/paxon-etcd . && paxon bench --table all --etcd /tmp/paxon-etcd

  # Compare the figures with what the paper claims.
  paxon bench --figure all --scale paper --check

  # Compare two versions.
  paxon bench --benchstat new.txt && benchstat old.txt new.txt`

func newBenchCommand(p cli.Program) *cobra.Command {
	o := benchcmd.Options{Program: p}
	o.Bench.Catalog, o.Dimensions.Catalog, o.Bench.Payload = p.Catalog, p.Catalog, p.Payload
	c := &cobra.Command{
		Use:     "bench",
		Short:   "Measure throughput and latency on this machine",
		Long:    benchHelp,
		Example: benchExamples,
		Args:    shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			o.Given = shell.GivenFlags(c)
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	addBenchFlags(c.Flags(), &o)
	addFigureFlags(c.Flags(), &o)
	addTableFlags(c.Flags(), &o)
	addPictureFlags(c.Flags(), &o)
	addWorkloadFlags(c.Flags(), &o)
	addMixFlags(c.Flags(), &o)
	addStudyFlags(c.Flags(), &o)
	addCheckFlags(c.Flags(), &o)
	addRoundTripFlags(c.Flags(), &o)
	addSimulatedFlags(c.Flags(), &o)
	return c
}

func addBenchFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	d := &o.Dimensions
	f.IntSliceVarP(&d.Processes, "processes", "n", []int{3},
		fmt.Sprintf("numbers of processes, 1 to %d, or to %d with --simulated: a `LIST`; "+
			"more than 3 if a Byzantine variant needs them", bench.MaxProcesses, bench.MaxSimulated))
	f.StringSliceVar(&d.Variants, "variant", []string{catalog.Default},
		"variants of the algorithm: a `LIST`, or all, which leaves out the Paxos family; see paxon variants")
	f.StringSliceVar(&o.Storages, "storage", nil, "how Paxon keeps its log: a `LIST` of defaults and tuned, "+
		"which retains 32 MiB and makes its files before the load (default tuned with --peer, else defaults)")
	f.StringVar(&o.Fsync, "fsync", "both", "whether the processes fsync what they store: on, off or both")
	f.BoolVar(&d.TLS, "tls", false, "link the processes by mutual TLS, as Byzantine variants always do")
	f.BoolVar(&d.InProcess, "in-process", false,
		"run all processes of a cluster in one process of the operating system")
	f.IntSliceVar(&o.Windows, "window", nil,
		"maximum number of instances in flight at the leader: a `LIST` (default that of the variant)")
	f.BoolVar(&o.Consecutive, "consecutive", false, "decide one instance after the other, like --window 1")
	f.IntSliceVar(&d.Batches, "batch", nil, "maximum size of the messages in one instance, in bytes: "+
		"a `LIST`; 1 is for a single message (default that of the variant)")
	f.StringSliceVar(&o.At, "at", []string{string(bench.AtLeader)},
		"processes that broadcast: a `LIST` of leader, other (one), others (all but the leader) and all; "+
			"or places and processes, with shares (Paris=80+p2=20) that may move (Paris/Tokyo)")
	f.IntSliceVar(&d.Sizes, "size", []int{128}, "sizes of a message, in bytes: a `LIST`")
	f.IntSliceVar(&d.Outstandings, "outstanding", []int{1, 64, 1024, 8192},
		"number of messages in flight at each broadcaster: a `LIST`")
	f.IntSliceVar(&d.Callers, "callers", nil, "number of goroutines at each broadcaster that each make one "+
		"blocking call at a time, instead of --outstanding: a `LIST`")
	f.StringSliceVar(&o.Rates, "rate", nil,
		"messages per second in total, instead of --outstanding: a `LIST`")
	f.DurationVar(&o.Bench.Duration, "duration", 3*time.Second, "time of one measurement")
	f.DurationVar(&o.Bench.WarmUp, "warm-up", time.Second,
		"time under load before each measurement, by default longer with --rtt or a slow load")
	f.IntVar(&o.Bench.Repeat, "repeat", 6, "number of measurements of each point")
	f.BoolVar(&o.Quick, "quick", false,
		"shorten the measurements, so that all together take two minutes at most")
	f.StringVarP(&o.Bench.Dir, "dir", "d", "",
		"`DIR` for the temporary storage, on the disk to be measured (default that of the system)")
	f.StringVar(&o.JSON, "json", "",
		"write a line of JSON for each point to `FILE`, or - for standard output")
	f.StringVar(&o.Bench.Resume, "resume", "", "save each finished repetition in `FILE` at once, and "+
		"measure only those that it lacks; a finished run is only printed and drawn again "+
		"(default a new file in your cache directory)")
	f.StringVar(&o.Benchstat, "benchstat", "",
		"write the measurements in the format of benchstat to `FILE`, or - for standard output")
	f.StringVar(&o.Plots, "plots", "", "draw pictures, as SVG, PNG and PDF, "+
		"into the existing directory `DIR`, and write their values as CSV")
	f.StringVar(&o.Bench.Profiles, "profiles", "", "write CPU profiles into the existing directory `DIR`")
}

func addSimulatedFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.BoolVar(&o.Simulated, "simulated", false,
		"predict the points in virtual time, on a machine for each process, instead of measuring them")
	f.StringVar(&o.Costs, "costs", "", "with --simulated: a YAML `FILE` with the costs of the machines, "+
		"such as fsync: 2ms; the output lists all keys with their defaults")
	f.StringVar(&o.Slow, "slow", "", "with --simulated: a `MACHINE` whose processor and disk take so many "+
		"times as long, such as leader=10, or p2=10@50% from the middle of the run on")
}

func addFigureFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringVar(&o.Figure, "figure", "", "measure this figure of the paper's appendix instead: 23a, 23b, "+
		"24, 25, 26a, 26b, 27 or all")
	f.StringVar(&o.Scale, "scale", "both", "with --figure: paper (simulated), machine or both; with "+
		"--table: round trips of the links, as a share of those in the paper, up to 1, and 0.1 if not given")
	f.IntVar(&o.Seeds, "seeds", 3, "with --figure and --scale paper: number of simulated runs for each "+
		"point")
}

func addTableFlags(f *pflag.FlagSet, o *benchcmd.Options) {
	f.StringVar(&o.Table, "table", "",
		"measure this table instead: seasons, wan, isolation, kv, regions, engines, byzantine, memory, "+
			"api or all")
	f.StringVar(&o.Etcd, "etcd", "", "with --table: `PROGRAM` that runs etcd; make it with "+
		"go build -C bench/etcd -o PROGRAM")
	f.IntSliceVar(&o.Clients, "clients", []int{1, 16, 64, 256},
		"with --table kv or engines: numbers of clients, a `LIST`")
	f.IntVar(&o.Keys, "keys", 100_000, "number of keys, of the load or of --table kv or engines")
}
