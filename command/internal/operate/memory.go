package operate

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/internal/settings"
	"paxon/node"
	"paxon/node/memory"
)

func newMemoryCommand(p cli.Program) *cobra.Command {
	c := &cobra.Command{
		Use:   "memory",
		Short: "Prepare shared memory for the processes of one machine",
		Long: `Processes of one machine can keep their decisions in segments of shared memory.
That is for the variants with summer, grant or table. The key "memory" of their
configurations names one directory, usually in /dev/shm.

Such a cluster survives kill -9 of any process, and one process is enough to go
on, or a majority with table. It does not survive a restart of the machine.
docs/memory.md is the manual.`,
		Example: `  paxon memory format --config node1.yaml`,
		Args:    shell.NoArguments,
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newMemoryFormatCommand(p))
	return c
}

func newMemoryFormatCommand(p cli.Program) *cobra.Command {
	var file, size string
	var segments int
	c := &cobra.Command{
		Use:   "format --config FILE",
		Short: "Make the segments of a cluster",
		Long: `Make the segments of a cluster, in the directory that the key "memory" names. Do
this once, before its processes start, with the configuration of any of them. A
directory that has segments already is refused.

The segments take all their memory at once, and never grow. The default size is
36 MiB for each process. A smaller one needs a lower "limits: payloadBytes".`,
		Example: `  paxon memory format --config node1.yaml
  PAXON_LIMITS_PAYLOAD_BYTES=1MiB paxon memory format --config node1.yaml --size 16MiB`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			from := node.Source{File: file, Environment: os.Environ()}
			bytes, err := settings.Bytes(size)
			switch {
			case file == "" && !from.Has("cluster"):
				return cli.Usagef("no --config: expected the configuration of a process, such as node1.yaml")
			case err != nil:
				return cli.Usagef("--size %w", err)
			case bytes < 0 || bytes > memory.MaxSize:
				return cli.Usagef("--size %s: expected 0 to 1TiB", size)
			case segments < 1 || segments > memory.MaxSegments:
				return cli.Usagef("--segments %d: expected 1 to %d", segments, memory.MaxSegments)
			}
			l, err := node.LoadConfigIn(p.Catalog, from)
			if err != nil {
				return &cli.UsageError{Err: err}
			}
			layout, err := l.Config.FormatMemory(segments, uint64(bytes))
			if _, mistake := errors.AsType[*node.ConfigError](err); mistake {
				return &cli.UsageError{Err: l.Locate(err)}
			} else if err != nil {
				return err
			}
			_, err = fmt.Fprintf(c.OutOrStdout(), "%s: %d × %.1f MiB for %v of cluster %s\n",
				l.Config.Memory,
				layout.Segments, float64(layout.Size)/(1<<20), layout.Processes, layout.Cluster)
			return err
		},
	}
	f := c.Flags()
	f.StringVar(&file, "config", "",
		"configuration `FILE` of a process, in YAML; PAXON_* variables override it")
	f.StringVar(&size, "size", "0", "`BYTES` of each segment, such as 64MiB; 0 is enough for the limits")
	f.IntVar(&segments, "segments", 1, "`NUMBER` of segments; a majority of them must stay")
	return c
}
