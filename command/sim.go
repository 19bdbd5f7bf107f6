//go:build !js

package command

import (
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/simcmd"
	"paxon/seasons"
	"paxon/sim"
	"paxon/sim/liar"
)

const simHelp = `Run a variant on simulated processes, in virtual time, and check all properties
of its parts at every step. The seed determines everything in a run: faults,
broadcasts, and the timing of links, disks and clocks. The same seed gives the
same run. After --duration the faults end. All messages must then be delivered
everywhere within 5 seconds of virtual time. A variant with parts of your own
gets a minute, and the verdict says if it has needed more than 5 seconds.

Each run has some of the allowed kinds of fault:

  loss        messages are lost
  duplicates  messages arrive more than once
  delay       messages arrive late, and in another order
  old         messages arrive a second time much later, even after a crash
  partitions  links break, in one direction or in both
  crashes     processes crash, and start again if the variant lets them
  disks       disks are slow, and stall for a time
  hints       processes are told that another one has crashed, which may be
              false; false hints go on after the faults end
  stops       processes resign, and stop when they are relieved
  pauses      processes run nothing for a time: once, often, or all together

Every second run (seeds 1, 3, 5 and so on) has failover, as real processes do by
default. Only these runs have hints, stops and pauses. In some of them a process
has another setting, such as that of an earlier build. In the other runs each
process waits for its time-out. --failover all or none changes that. Byzantine
variants never have failover.

Every third run (seeds 2, 5, 8 and so on) also changes the members, if the variant
allows it. It adds, replaces and removes processes, moves the leader, and changes
the window. A process is switched off as soon as it is said to have left.

Three runs in seven (seeds 4, 5, 6, 11 and so on) tell the parts that links keep
the order of packets, as real processes do. One run in 35 (seeds 13, 48 and so
on) also has thin links: each process has a limit of bandwidth, and messages have
some KiB. Half of these runs are twice as long, and have no fault but the absence
of one follower. The processes must then keep their leader, deliver as fast as the
links allow, and get each byte about once. --links gives all runs one kind.

With --links uneven, a minority of the processes is slow, frozen or cut off for
long. These runs have a load and faults of their own, whatever --broadcasts,
--together and --faults say. They need crashes and partitions among the faults.

Of the runs without membership changes, two in five (seeds 1, 4, 6, 9, 16 and so
on) aim faults at recoveries. They cut a process off when it begins to lead, or
is the first to know a decision. They restart processes then, and at rare types
of message or record. They have up to twice as many broadcasts. --aim all or
none changes that.

--joins gives every run the automatic membership changes of real processes.
Machines join, as members or spares, lose their disks, and come back under their
names. Pauses and single cut links outlast the time after which a member is
replaced. With --part machine, these runs also have terms, slow newcomers, and
newcomers that are too old. A violation leaves no folder: its seed repeats it.

--liars makes processes of a Byzantine variant lie, also after the faults end.
A liar drops, delays, replays and rewrites messages, and forges all that its key
allows. A third of the liars have a twin: a second process with the same key,
which talks with other peers. The properties speak of the correct processes.
Without --processes, the runs have as many as the liars require.

--part runs a single part, over links and disks whose every step is random. Such
runs are many times as fast, and reach rarer orders of events: register,
consensus, or caspaxos (the algorithm of the store). They draw their own faults
and load. A run of caspaxos also draws its number of acceptors, up to --processes.
The registers and consensus of a Byzantine variant do not run alone.

"--variant all" does the runs of every variant, one after the other, and prints
a table. "--part all" does so for tob, consensus and register, but not for
caspaxos or machine. The flags for faults and load then hold for tob alone.

--part machine runs a replicated state machine on the variant, with sessions,
reads, snapshots and lost files. It has three calls for each of --broadcasts.

--coverage counts how often rare situations occurred, and fails if one never did
that should. It needs a thousand runs or more, of at least three processes and
with all kinds of fault.

A pass ends with the properties whose checks have run, and the types of message
that no run has sent. docs/properties.md explains each property. In Go,
sim.UsualConfig gives the same runs as this command without flags.

The seed and the property of a violation are printed first. A panic of a part
is a violation too. The run is then minimised, for about a minute at most, and
leaves a folder. Its README.txt says what happens. The folder also has the
shortest schedule found that violates the property, its trace and diagram, and
a test. --replay runs the schedule again.

Variants whose names begin with broken/ are broken on purpose: "paxon killboard"
lists them. Flags that are not given then have values that find the mistake.

Exit status: 1 if a property is violated. The command that repeats the run is
printed.`

func newSimCommand(p cli.Program) *cobra.Command {
	o := simcmd.Options{Program: p}
	c := &cobra.Command{
		Use:   "sim",
		Short: "Run a variant in a simulated network with faults, and check every property",
		Long:  simHelp,
		Example: `  # Many random runs, on all cores.
  paxon sim --seeds 100000
  paxon sim --variant crash-stop --processes 5 --seeds 10000 --faults loss,partitions

  # Every event of one run, as NDJSON.
  paxon sim --seed 42 --trace run.ndjson

  # Find a known mistake, see why it is one, and replay it.
  paxon sim --variant broken/rounds-restart --seeds 10000 --out restart
  paxon sim --replay restart/schedule.json

  # Recoveries that interrupt each other.
  paxon sim --aim all --seeds 1000

  # Links that are full.
  paxon sim --links thin --seeds 1000

  # A replicated state machine.
  paxon sim --part machine --variant winter --seeds 2000 --coverage

  # One of four processes lies.
  paxon sim --variant byzantine --liars 1 --seeds 1000

  # The broadcast, the consensus and the registers of every variant.
  paxon sim --variant all --part all --seeds 300000 --coverage`,
		Args:   shell.NoArguments,
		PreRun: processesByRoles(p, &o.Variant, &o.Processes),
		RunE: func(c *cobra.Command, _ []string) error {
			o.Given = shell.GivenFlags(c)
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	addSimFlags(c.Flags(), &o)
	return c
}

func addSimFlags(f *pflag.FlagSet, o *simcmd.Options) {
	usual := sim.UsualConfig(seasons.Variant{}, 0)
	shell.AddProcessesFlag(f, &o.Processes, simcmd.MaxProcesses)
	addVariantFlag(f, o.Program, &o.Variant)
	f.Lookup("variant").Usage += "; all runs every variant in turn"
	f.StringVar(&o.Part, "part", string(sim.OfBroadcast),
		"`PART` to run: tob (the whole of total order broadcast), consensus, register, caspaxos, "+
			"machine, or all for the first three")
	f.Uint64Var(&o.Seed, "seed", 0, "seed of the first run")
	f.Uint64Var(&o.Seeds, "seeds", 1, "number of runs, each with the next seed")
	f.Uint64Var(&o.Steps, "steps", usual.Steps,
		"maximum number of events per run; a run that needs more has failed")
	f.StringVar(&o.Faults, "faults", "all", "kinds of fault that runs may have: a `LIST` of "+
		strings.Join(append(sim.FaultNames(), sim.UpsetNames()...), ",")+"; all or none")
	f.StringVar(&o.Failover, "failover", string(sim.OddSeeds),
		"the `SEEDS` whose runs have failover: odd, all or none")
	f.StringVar(&o.Links, "links", string(usual.Links),
		"the `KIND` of links: plain, ordered, thin, uneven, or mixed for some runs of each")
	f.StringVar(&o.Aim, "aim", string(usual.Aim),
		"the `SEEDS` whose runs aim faults at recoveries: some, all or none")
	f.StringVar(&o.Trace, "trace", "",
		"write every event of a single run to `FILE`, as NDJSON (go doc paxon/sim.TraceEvent)")
	f.StringVar(&o.Out, "out", "", "write the folder of a violation to `DIR`, which must not exist "+
		"(default violation-VARIANT-SEED)")
	f.StringVar(&o.Replay, "replay", "", "run the schedule in `FILE` again, from the folder of a violation")
	f.IntVar(&o.Broadcasts, "broadcasts", usual.Broadcasts, "number of broadcasts per run")
	f.IntVar(&o.Together, "together", usual.Together,
		"maximum number of messages in one broadcast; 0 for one")
	f.IntVar(&o.Edits, "edits", usual.Edits,
		"maximum number of membership changes, in every third run; 0 for none")
	f.BoolVar(&o.Joins, "joins", false,
		"let machines join by name and as spares, and check the automatic membership changes; "+
			"--duration becomes 1.2s")
	f.BoolVar(&o.Terms, "terms", false,
		"with --part machine: give every run terms, versions and clocks, and not only every eighth")
	f.IntVar(&o.Liars, "liars", 0, "number of processes that lie; for a Byzantine variant")
	f.StringVar(&o.Lies, "lies", "all", "kinds of lie that runs may have: a `LIST` of "+
		liar.Format(liar.Lies())+"; all, or none for twins only")
	f.DurationVar(&o.Duration, "duration", usual.Duration, "virtual time with faults, per run")
	f.BoolVar(&o.Coverage, "coverage", false,
		"count rare situations, and fail if one never occurred that should")
}
