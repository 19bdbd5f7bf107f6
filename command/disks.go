//go:build !js

package command

import (
	"fmt"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/node/disks"
)

func newDisksCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "disks",
		Short: "Prepare the shared disks of a variant with summer",
		Long: `Processes of a variant with summer keep their decisions on disks that all of
them share. Such a disk is a directory on a storage network or an NFS server, or
for a trial on one machine.`,
		Example: `  paxon disks format --cluster demo /mnt/a/paxon /mnt/b/paxon /mnt/c/paxon`,
		Args:    noArguments,
		RunE:    func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	c.AddCommand(newDisksFormatCommand())
	return c
}

func newDisksFormatCommand() *cobra.Command {
	var cluster string
	c := &cobra.Command{
		Use:   "format --cluster NAME DIRECTORY...",
		Short: "Make directories the shared disks of a cluster",
		Long: `Make directories the shared disks of a cluster. Do this once, before its
processes start. Missing directories are created, and a directory that is a
shared disk already is refused.

The configuration of each process names the directories under "disks", in the
same order. A majority of the disks must work: with three disks the cluster does
without any one of them.`,
		Example: `  paxon disks format --cluster demo /mnt/a/paxon /mnt/b/paxon /mnt/c/paxon`,
		RunE: func(c *cobra.Command, paths []string) error {
			switch {
			case cluster == "":
				return cli.Usagef("--cluster is missing: expected the name of the cluster")
			case len(paths) == 0:
				return cli.Usagef("no directories: expected one for each disk")
			}
			if err := disks.Format(cluster, paths); err != nil {
				return err
			}
			_, err := fmt.Fprintf(c.OutOrStdout(), "%d shared disks of cluster %s\n", len(paths), cluster)
			return err
		},
	}
	c.Flags().StringVar(&cluster, "cluster", "",
		"`NAME` of the cluster, as in the configurations of its processes")
	return c
}
