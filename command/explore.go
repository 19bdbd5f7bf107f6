//go:build !js

package command

import (
	"runtime"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/command/internal/cli"
	"paxon/command/internal/explorecmd"
	"paxon/command/internal/shell"
	"paxon/explore/setting"
)

func newExploreCommand(p cli.Program) *cobra.Command {
	o := explorecmd.Options{Program: p}
	c := &cobra.Command{
		Use:   "explore",
		Short: "Model-check a variant, within bounds",
		Long: `Model-check a variant, within bounds. The search visits the states that a few
processes can reach, with delayed, lost and duplicated messages. The flags
set the bounds: how many proposals, rounds and crashes there are, and whether
timers fire. Every safety property is checked in each state. Progress is not.

Without --part, consensus gets two searches with two proposers and one round. The
first has no crash. The second has a crash and a restart, and ends early. A
variant that changes the broadcast gets a search of that, with two senders and two
leaders, which ends early too. A flag replaces only its own default. With both
--crashes and --recoveries, consensus gets one search.

The result is "complete", or says where the search was cut. It has the bounds,
what they leave out, and the flags that go further. It names the parts that ran,
the types of message that were never sent, and the properties that were checked.
docs/properties.md explains these. No search runs the failure detector, the leader
election, or the catch-up on ordered links.

The search is breadth-first, so a violation comes with the shortest searched
schedule. It leaves a folder with its steps, their trace and diagram, and a test.

To save time and memory, reductions leave out some schedules. The reduction "dead"
drops late messages. If one of them has an effect, the search runs again with all
of them, and says so. docs/verification.md lists all that a search assumes.

Exit status: 1 if a property is violated, or if something never happened in a
complete search that must happen in some run.`,
		Example: `  # Two proposals, and a crash and a restart at any time.
  paxon explore --variant paxos --crashes 1 --recoveries 1

  # The consensus of the paper as printed loses agreement. See the steps again.
  paxon explore --variant paxos --rounds 2,1 --crashes 1 --recoveries 1 --as-printed --property CA
  paxon explore --schedule violation-paxos/schedule.txt --trace run.ndjson

  # Total order broadcast, and the algorithm of the store.
  paxon explore --variant fall --part broadcast --broadcasts 1,1 --elections 1,1 --instances 2
  paxon explore --part caspaxos --changes 'append,append;cas' --waits 1

  # A replicated machine that fetches a snapshot, and crashes at any step.
  paxon explore --part machine --scene fetch --machine durable --crashes 1 --recoveries 1

  # A process that lies, and leads three views.
  paxon explore --variant byzantine+fall --liar 1 --views 1,5,9

  # A variant that is broken on purpose.
  paxon explore --part caspaxos --variant broken/disjoint-quorums --changes 'append;cas'`,
		Args:   shell.NoArguments,
		PreRun: processesByRoles(p, &o.Variant, &o.Processes),
		RunE: func(c *cobra.Command, _ []string) error {
			o.Given = shell.GivenFlags(c)
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	addExploreFlags(c.Flags(), &o)
	return c
}

func addExploreFlags(f *pflag.FlagSet, o *explorecmd.Options) {
	shell.AddProcessesFlag(f, &o.Processes, setting.MaxProcesses)
	addVariantFlag(f, o.Program, &o.Variant)
	f.StringVar(&o.Text.Part, "part", string(setting.Consensus),
		"`PART` to search: register, consensus, broadcast (or tob), caspaxos or machine; "+
			"without this flag, a variant that changes the broadcast gets a search of that")
	f.IntVar(&o.Proposers, "proposers", 2, "number of processes that propose, or use registers")
	f.StringVar(&o.Text.Rounds, "rounds", "1", "number of rounds of each proposer, or a `LIST` such as 2,1; "+
		"a restarted proposer has them again; with --part broadcast the highest round")
	f.IntVar(&o.Instances, "instances", 1, "number of instances")
	f.IntVar(&o.Crashes, "crashes", 0, "maximum number of crashes")
	f.IntVar(&o.Recoveries, "recoveries", 0, "maximum number of restarts after a crash")
	f.BoolVar(&o.Timers, "timers", false, "let timers fire, at any time")
	f.BoolVar(&o.FixedRand, "fixed-rand", false, "give each process one fixed sequence of random numbers")
	f.IntVar(&o.Suspicions, "suspicions", 0, "how often processes begin or cease to suspect another, "+
		"in a variant that asks Ω about that (default 1, with fast and generalized 0)")
	f.BoolVar(&o.AsPrinted, "as-printed", false,
		"restart the rounds of consensus after a recovery, as the paper prints it: this loses agreement")
	addExploreBroadcastFlags(f, o)
	addExploreStoreFlags(f, o)
	f.IntVar(&o.Liar, "liar", 0, "with a Byzantine variant: `ID` of the process that lies (default 1)")
	f.StringVar(&o.Text.Views, "views", "", "with a Byzantine variant: the views that the processes enter, "+
		"a `LIST` such as 1,2,3; p1 of four processes leads all of 1,5,9 (default 1,2)")
	f.StringVar(&o.Scene, "scene", "", "with --part machine: the `SCENE` at which the search begins: "+
		strings.Join(setting.Scenes(), ", ")+" (default fetch)")
	f.StringVar(&o.Machine, "machine", "", "with --part machine: its `KIND`: memory, durable, or buffered, "+
		"which is durable only after a Sync (default memory)")
	f.StringVar(&o.Text.Property, "property", "", "check only this `PROPERTY`, such as CA (default all)")
	f.StringVar(&o.Text.Without, "without", "", "switch off these reductions: a `LIST` of "+
		strings.Join(setting.Reductions(), ","))
	f.Uint64Var(&o.States, "max-states", 0, "maximum number of states of each search; 0 for no limit, "+
		"which is the default of those that do not end early")
	f.IntVar(&o.Depth, "max-depth", 0, "maximum number of steps from the beginning; 0 for no limit")
	f.Uint64Var(&o.Memory, "max-memory", explorecmd.DefaultMemory()>>20,
		"maximum memory, in `MB`; 0 for no limit")
	f.IntVar(&o.Workers, "workers", runtime.GOMAXPROCS(0), "number of threads")
	f.BoolVar(&o.Twins, "twins", false,
		"check that states which count as equal behave equally; takes longer")
	f.BoolVar(&o.Table, "table", false,
		"repeat the searches of explore/setting/README.md and compare the numbers; --part picks some")
	f.StringVar(&o.Schedule, "schedule", "", "repeat the steps in `FILE`, from the folder of a violation")
	f.StringVar(&o.Trace, "trace", "",
		"write the events of --schedule to `FILE`, as NDJSON (go doc paxon/sim.TraceEvent)")
	f.StringVar(&o.Out, "out", "", "write the folder of a violation to `DIR`, which must not exist "+
		"(default violation-VARIANT)")
}

func addExploreBroadcastFlags(f *pflag.FlagSet, o *explorecmd.Options) {
	f.StringVar(&o.Text.Broadcasts, "broadcasts", "",
		"with --part broadcast: number of messages that each process broadcasts, a `LIST` such as 1,1")
	f.IntVar(&o.Together, "together", 0,
		"with --part broadcast: number of messages in one broadcast; 0 for one")
	f.IntVar(&o.Handed, "handed", 0,
		"with --part broadcast: `ID` of a process that also broadcasts the messages of p1, "+
			"which must be one, or all --together; 0 for none")
	f.StringVar(&o.Text.Elections, "elections", "",
		"with --part broadcast: how often each process sees a new leader, a `LIST` such as 1,1")
	f.StringVar(&o.Text.Reads, "reads", "",
		"with --part broadcast: number of linearizable reads of each process, a `LIST` such as 0,0,2")
	f.StringVar(&o.Edit, "edit", "", "with --part broadcast: a `CONFIGURATION` that p1 proposes, "+
		"such as --edit=members=124,window=1; or joins")
	f.Lookup("edit").NoOptDefVal = setting.DefaultEdit
	f.IntVar(&o.Window, "window", 0, "with --edit: the window before the edit; 0 for 1")
	f.StringVar(&o.Text.Beats, "beats", "",
		"with --part broadcast: number of heartbeats that each process sends, a `LIST` such as 1,0")
}

func addExploreStoreFlags(f *pflag.FlagSet, o *explorecmd.Options) {
	f.StringVar(&o.Changes, "changes", "",
		"with --part caspaxos: requests at each process, as `LIST;LIST`, of "+
			strings.Join(setting.Kinds(), ", ")+"; cas=2 expects version 2, and members=12 makes p1 and p2 "+
			"the acceptors; a process with an empty list proposes, one without a list only keeps copies")
	f.IntVar(&o.Members, "members", 0,
		"with --part caspaxos or --edit: number of acceptors at the beginning; 0 for all")
	f.StringVar(&o.Text.Quorums, "quorums", "",
		"with --part caspaxos: sizes of a prepare and an accept quorum, a `LIST` such as 2,2 "+
			"(default majorities)")
	f.IntVar(&o.Waits, "waits", 0, "with --part caspaxos: maximum number of retries after a conflict")
}
