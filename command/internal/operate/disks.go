package operate

import (
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/client"
	"paxon/command/internal/cli"
	"paxon/command/internal/clientcmd"
	"paxon/command/internal/shell"
	"paxon/node/disks"
)

func newDisksCommand() *cobra.Command {
	c := &cobra.Command{
		Use:   "disks",
		Short: "Prepare, list and replace the shared disks of a variant with summer",
		Long: `Processes of a variant with summer keep their decisions on disks that all of
them share. Such a disk is a directory on a storage network or an NFS server, or
for a trial on one machine. Mount NFS with vers=4.2,hard,lookupcache=none, and
export it with sync. A disk fails if it is mounted with nocto, or without
lookupcache=none.

Never restore a shared disk from a copy: it would forget its votes. Replace it.

The disks can change while the cluster serves, if a majority of them works. A new
disk is an empty directory, with the same absolute path at all processes. A
removed disk is needed until every member has its instances, and the command
waits for that. Afterwards, update "disks" in the configuration files.`,
		Example: `  paxon disks format --cluster demo /mnt/a/paxon /mnt/b/paxon /mnt/c/paxon
  paxon disks list
  paxon disks replace 2 /mnt/d/paxon`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return c.Help() },
	}
	var m clientcmd.Members
	var flags pflag.FlagSet // They are not persistent, because format connects to no process.
	addEditFlags(&m, &flags)
	for _, edit := range []*cobra.Command{
		{
			Use: "list", Short: "List the processes and the shared disks of a cluster that runs",
			Example: "  paxon disks list", Args: shell.NoArguments,
			RunE: func(c *cobra.Command, _ []string) error { return m.List(c.Context(), c.OutOrStdout()) },
		},
		editing(&m, &cobra.Command{
			Use: "add DIRECTORY...", Short: "Add shared disks",
			Example: "  paxon disks add /mnt/d/paxon /mnt/e/paxon",
		}, func(e *client.Edit, args []string) error {
			e.AddDisks = args
			return nil
		}),
		editing(&m, &cobra.Command{
			Use: "remove NUMBER...", Short: "Remove shared disks, whether they work or not",
			Example: "  paxon disks remove 4 5",
		}, DiskRemoval),
		editing(&m, &cobra.Command{
			Use: "replace NUMBER DIRECTORY...", Short: "Replace a shared disk by another, or several",
			Example: "  paxon disks replace 2 /mnt/d/paxon",
		}, DiskReplacement),
	} {
		edit.Flags().AddFlagSet(&flags)
		c.AddCommand(edit)
	}
	c.AddCommand(newDisksFormatCommand())
	return c
}

// DiskRemoval adds the numbers of disks to an edit, as those to remove.
func DiskRemoval(e *client.Edit, args []string) error {
	for _, s := range args {
		number, err := strconv.Atoi(s)
		if err != nil || number < 1 {
			return cli.Usagef("%q: expected the number of a disk, as \"paxon disks list\" shows it", s)
		}
		e.RemoveDisks = append(e.RemoveDisks, number)
	}
	return nil
}

// DiskReplacement adds pairs of a disk's number and its successor's path to an edit.
func DiskReplacement(e *client.Edit, args []string) error {
	if len(args)%2 != 0 {
		return cli.Usagef("%d arguments: expected pairs of NUMBER and DIRECTORY", len(args))
	}
	for pair := range slices.Chunk(args, 2) {
		if err := DiskRemoval(e, pair[:1]); err != nil {
			return err
		}
		e.AddDisks = append(e.AddDisks, pair[1])
	}
	return nil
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
