package main

import (
	"time"

	"github.com/spf13/cobra"

	"paxon/bench/peers/machines"
)

// machinePeers are the systems whose reads are measured beside those of package machine.
func machinePeers() []machines.Peer {
	return []machines.Peer{
		{Name: "etcd", Open: openEtcdStore, OpenLeased: openLeasedEtcdStore},
		{Name: "dragonboat", Open: openDragonboatStore},
	}
}

func newMachinesCommand() *cobra.Command {
	p := machines.Plan{Peers: machinePeers()}
	c := &cobra.Command{
		Use:   "machines",
		Short: "Measure replicated state machines beside etcd/raft and dragonboat",
		Long: `Measure package machine on three processes with fsync, and print a Markdown table for each row:

  reads    linearizable reads a second, beside etcd/raft and dragonboat
  lease    the same at the leader, with and without a lease
  single   the time of one Read, beside that of one Do
  submit   commands a second, beside plain broadcasts
  kill     the longest wait of a read when the leader is killed
  image    the service while an emptied member gets a snapshot

docs/benchmarks-machines.md has the method.

Exit status: 0 if every measurement succeeded, however slow; 1 if one failed, or if a history is not
linearizable; 2 for a mistake in the command line; 130 if interrupted.`,
		Example: `  go run . machines
  go run . machines --rows reads,submit --repeat 1 --profiles profiles
  go run . machines --rows image --image-gb 10`,
		Args: noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := p.Check(); err != nil {
				return &usageError{err}
			}
			p.Progress = func(all int) (func(int, string), func()) { return bar(c.ErrOrStderr(), all) }
			return p.Run(c.Context(), c.OutOrStdout())
		},
	}
	f := c.Flags()
	f.StringSliceVar(&p.Rows, "rows", machines.Rows(), "`NAMES` of the rows to measure")
	f.DurationVar(&p.Duration, "duration", time.Second, "how long one measurement takes")
	f.DurationVar(&p.WarmUp, "warm-up", 300*time.Millisecond, "how long its load runs before that")
	f.IntVar(&p.Repeat, "repeat", 3, "how often each point is measured, except for the image")
	f.IntVar(&p.ImageRepeat, "image-repeat", 1, "how often the image is measured")
	f.Float64Var(&p.ImageGB, "image-gb", 1, "`SIZE` of the image in GB; the disk needs eight times as much")
	f.BoolVar(&p.Prepare, "prepare", true, "make the log files of Paxon before the load, like those of etcd")
	f.StringVarP(&p.Dir, "dir", "d", "",
		"where to make the directories of the members (default that of the system)")
	f.StringVar(&p.Profiles, "profiles", "", "also write CPU profiles of all processes to `DIR`")
	return c
}
