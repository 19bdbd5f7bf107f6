//go:build !js

package command

import (
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/torturecmd"
	"paxon/internal/tooling/torture"
	"paxon/node"
	"paxon/sim/liar"
)

// tortureHelp is the long help of paxon torture.
const tortureHelp = `Start real processes on this machine, and let clients broadcast and read at all
of them while faults occur. Then the faults end. Every client's next broadcast
must be answered, and all processes must deliver the same messages. Finally a
checker (Porcupine) searches the recorded history for anything that total order
broadcast does not allow. A call without an answer may have taken effect or not,
at any later time.

Kinds of fault:

  kill       kill -9; the process starts again, if the variant lets it
  stop       SIGSTOP for a time
  limp       the process runs for 10 ms in each 100, for a time
  partition  links between processes break
  delay      links between processes become slow
  restart    SIGTERM, and a new start; the process must show all messages that it has
             shown before
  damage     like restart, with a damaged file in the storage; the process goes on
             without any loss, or refuses to start and names its storage, until the
             file is put back; a start does not read the old history, so a broadcast
             gets a file back at once if "paxon check --dir" names it, and rebuilds a
             damaged index
  edit       like restart, with another cluster, variant or list of peers; the process
             must refuse to start
  full       the disk of a process is full for a time (Linux only)
  members    a membership change adds, removes or replaces processes, or moves the
             leader and changes the window; a replaced process may have lost its disk
             (variants whose processes restart and whose members can change)
  join       a new process asks for its number, may be killed meanwhile, and replaces a
             member (such variants, if all members keep their votes on disk)
  move       kill -9 of all processes, which start at new addresses with updated files
             (variants that survive the crash of all processes)
  restore    a backup, and a new cluster on it, which adds a member if it can; the
             history goes on (not with crash-stop or --machine)
  salvage    a lost majority, at the end of a history: kill -9 of all processes under
             writes, a backup from the directory of one, and a new cluster on it (not
             with crash-stop)
  disk-hang  one or two of the three shared disks hang at their next write, for one
             process or for all, for a time (variants with shared disks)
  disk-full  like disk-hang, but writes fail, for lack of permission; reads succeed
  disk-gone  like disk-hang, but the disks vanish

A fault that never occurs with the variant is refused, unless it comes from "all".

The table counts a fault of shared disks only if it shows in the status of a
process. A leader that alone has lost two disks must give up the lead.

A history ends with salvage unless its seed is a multiple of 3. With --faults
salvage each history does. The survivor first misses some votes and catches up,
if the others can do without it. The new cluster must have all that the survivor
delivered over a second before the crash. With the default variant it must also
have each delivery before a durable vote, unless the machine is Durable. What
the backup calls decided must be the old order, and no message may come twice.
That second does not pass while the survivor or its disk stalls. A line below
the table says what was salvaged and lost, and how long the second took at most.

The assumptions of a variant are kept: with crash-stop a minority is killed, for
good. With winter, no more processes lack their votes than it allows. A process
has its vote again once it is ready, and no operator helps it.

With a Byzantine variant, as many processes lie as it tolerates, also after the
faults have ended. The seed chooses them. Clients call only the correct
processes, and only these are judged. The log of a liar names its lies.

Each history has a new cluster, and the next seed. A seed determines the faults
and what clients choose, but not the timing, so another run with it is similar
and not the same. With an odd seed, processes take checkpoints and forget
clients all the time, instead of after millions of bytes.

With --bandwidth each process has an uplink and a downlink of that rate, and
some messages fill it for up to 0.4 s. After the faults three such messages
must be answered, and no link may carry more than three times their bytes,
unless the variant allows any number of copies, as generalized does. With a
Byzantine variant they are shorter, and reach all processes within 0.1 s.
Before those three, --settle grows up to fivefold, by the time that an uplink
needs to send the messages of abandoned calls three times to all processes.
With all faults, every fifth seed has 20Mbit, unless the variant is Byzantine.

With --long-values every fourth message has 64 to 256 KiB, so that new leaders
find long values in open instances. Only --bandwidth then limits the links.

With --machine the processes run a replicated state machine, once in memory and
once Durable. Clients send commands, retry them in sessions at other processes,
and read. Each replica calls Lead, and its job sends commands. Small limits make
snapshots, truncations, installs and new terms frequent, and the table counts
them. Four more faults occur. The first two hit one replica at a time, and only
if another replica has the state:

  empty      like restart, without the state of the machine
  image      like restart, with a damaged snapshot; the process must start
  upgrade    one process after the other restarts with the next version of the machine,
             and some go back on the way (variants that survive the crash of all
             processes)
  clock      the clock of one replica steps forward or back by 0.7 s or an hour, for a
             time (variants without liars)

A failure names its property:

  SM1 Same     all replicas have the same state at the same position; it includes the
               time, the version and the term of each command
  SM2 Once     a command takes effect at most once, and has one result
  SM3 Latest   commands and reads are linearizable
  SM4 Image    SM1 holds for a replica that has restored a snapshot
  SM5 Alone    the storage of a replica stays bounded while another one is down
  SM6 Fenced   a term has one job, and none of its commands follows a later term
  SM7 Agreed   the time and the version advance, and never go back; a version comes
               into force only once all replicas have it
  SM8 Working  after the faults, the command of some job is applied
  Near time    one wrong clock does not move the agreed time ahead

--network namespaces gives each process a network namespace, where packets
vanish instead of connections. It needs Linux with the tools ip and nsenter, and
root or the right to create namespaces. It has no delays and no bandwidth.

A line NOT COVERED below the table names a variant whose clients met no fault,
or whose replicas had no check of SM5. The verdict then points to that line.

After a failure the directory of the history is kept, and its path printed:
failure.txt, history.ndjson (for "paxon history check"), history.html (a
picture), and the logs and the storage of the processes. With --machine the
calls are in journal.json instead of history.ndjson.

Exit status: 1 if a history is wrong or cannot be decided in time, if the
processes do not recover from the faults, or if a process ends by itself.`

func newTortureCommand(p cli.Program) *cobra.Command {
	o := torturecmd.Options{Program: p}
	c := &cobra.Command{
		Use:   "torture",
		Short: "Check real processes while they are killed, stopped and cut off",
		Long:  tortureHelp,
		Example: `  # Ten seconds of faults, and the check.
  paxon torture

  paxon torture --variant all --histories 5
  paxon torture --machine --variant summer
  paxon torture --variant byzantine+fall --histories 4
  paxon torture --variant winter+fall --processes 5 --faults kill,partition --duration 1m`,
		Args:   shell.NoArguments,
		PreRun: processesByRoles(p, &o.Variant, &o.Processes),
		RunE: func(c *cobra.Command, _ []string) error {
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	shell.AddProcessesFlag(f, &o.Processes, node.MaxProcesses)
	addVariantFlag(f, p, &o.Variant)
	f.Lookup("variant").Usage += "; all runs every variant in turn"
	f.IntVar(&o.Clients, "clients", 6,
		fmt.Sprintf("number of clients that broadcast, 1 to %d", torturecmd.MaxClients))
	f.IntVar(&o.Histories, "histories", 1, "number of histories of each variant")
	f.DurationVar(&o.Duration, "duration", 10*time.Second, "time with faults, per history")
	f.StringVar(&o.Faults, "faults", cli.Everything, "kinds of fault that histories may have: a `LIST` of "+
		cli.List(torture.Kinds())+"; with --machine empty, image, upgrade and clock in place of restore; "+
		"all or none")
	f.StringVar(&o.Lies, "lies", "", "kinds of lie with a Byzantine variant: a `LIST` of "+
		cli.List(liar.Lies())+"; all (the default) or none")
	f.StringVar(&o.Bandwidth, "bandwidth", "", "`RATE` of each uplink and downlink, such as 20Mbit")
	f.BoolVar(&o.Machine, "machine", false, "check a replicated state machine, in memory and Durable")
	f.BoolVar(&o.LongValues, "long-values", false, "give every fourth message 64 to 256 KiB")
	f.Uint64Var(&o.Seed, "seed", 1, "seed of the first history")
	f.StringVarP(&o.Dir, "dir", "d", "",
		"keep the storage of the processes below the directory `DIR` (default "+
			"a temporary directory)")
	f.StringVar(&o.Network, "network", torturecmd.Proxies,
		"how links are broken: "+torturecmd.Proxies+" or "+torturecmd.Namespaces)
	f.DurationVar(&o.Settle, "settle", 30*time.Second,
		"maximum time after the faults until all processes have delivered all messages")
	f.DurationVar(&o.Check, "check", time.Minute, "maximum time for the check of a history")
	return c
}
