//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/clustercmd"
	"paxon/command/internal/shell"
	"paxon/node"
)

func newClusterCommand(p cli.Program) *cobra.Command {
	o := clustercmd.Options{Program: p}
	c := &cobra.Command{
		Use:   "cluster [FILE...]",
		Short: "Broadcast the lines of files through processes on this machine, and compare the results",
		Long: `Start processes on this machine and broadcast every line of the files through
them in turn. Without a file, or with "-", the lines come from standard input.
The command then checks that all processes have delivered the same lines in the
same order, each line exactly once. It writes what each process has delivered to
OUT/ID.log, and prints a table with the SHA-256 of these files. It warns of
other numbered logs in OUT, removes none, and refuses to replace its own input.

--crash kills a process (kill -9) in the middle. Lines that it has not answered
yet go through another process, and are still delivered once. The process starts
again a second later. With crash-stop it never does, and a majority must be
left. With winter, a further crash may wait until that process votes again.

A Byzantine variant gets enough processes for one liar, and certificates and keys
in DIR/certs. --liar makes a process sign two proposals for each instance that it
leads. The leaders before it are restarted, so that it leads when the first line
is sent. Only correct processes get lines and are checked. The proof against the
liar follows the table. The liars of all runs with one --dir count together.

--dir keeps the storage of the processes. The next run with the same directory
continues the cluster, but checks and writes only the new lines. The shared
disks of a variant with summer are three directories next to that storage.

With grant or table, or with summer and --memory, the processes share a segment
of memory instead. It is a file next to the storage, or in a new directory below
--memory. With --dir it stays, and DIR/memory leads to it.

A line has up to 8 MiB, and may be empty or binary.

Exit status: 0 only if all processes have delivered the same lines.`,
		Example: `  # Three processes, one order.
  paxon cluster words.txt

  # Kill process 1 at 30 % of the input and process 2 at 60 %.
  paxon cluster --crash 1@30 --crash 2@60 --out result words.txt

  # Another number of processes, and another algorithm.
  paxon cluster --processes 5 --json a.txt b.txt
  paxon cluster --variant crash-stop --crash 2@50 words.txt

  # One store into shared memory decides.
  paxon cluster --variant grant --memory /dev/shm --crash 1@50 words.txt

  # Four processes, of which one lies.
  paxon cluster --variant byzantine+fall --liar 3 words.txt

  # Keep the cluster for the next run.
  seq 100000 | paxon cluster --dir data`,
		PreRun: processesByRoles(p, &o.Variant, &o.Processes),
		RunE: func(c *cobra.Command, files []string) error {
			return o.Run(c.Context(), files, c.InOrStdin(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	shell.AddProcessesFlag(f, &o.Processes, node.MaxProcesses)
	addVariantFlag(f, p, &o.Variant)
	f.StringArrayVar(&o.Crashes, "crash", nil,
		"kill process ID when PERCENT of the input is broadcast: `ID@PERCENT`; may be repeated")
	f.UintSliceVar(&o.Liars, "liar", nil, "make process `ID` of a Byzantine variant lie; may be repeated")
	f.StringVarP(&o.Out, "out", "o", "",
		"write what each process delivers to the directory `OUT` (default DIR/out, or ./out without --dir)")
	f.StringVarP(&o.Dir, "dir", "d", "",
		"keep the storage of the processes in the directory `DIR` (default a temporary directory)")
	f.StringVar(&o.Memory, "memory", "",
		"keep the decisions of summer, grant or table in shared memory below `DIR`, such as /dev/shm")
	f.BoolVar(&o.JSON, "json", false, "print the result as JSON")
	return c
}
