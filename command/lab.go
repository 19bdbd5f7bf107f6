//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/labcmd"
	"paxon/command/internal/shell"
)

func newLabCommand(p cli.Program) *cobra.Command {
	c := &cobra.Command{
		Use:   "lab",
		Short: "Write a part of Paxos yourself, and have it judged or graded",
		Long: `In a lab you write a part of Paxos, break one, or build a service on the log.
A test suite judges your work. Without a command, this lists the labs.
The numbered labs need Go.
The lab log is a term project: a whole replicated log, in any language.`,
		Example: `  paxon lab
  paxon lab start 2 ~/lab2
  paxon lab check --watch ~/lab2
  paxon lab grade --isolated --key SECRET --out grades.csv submissions/*`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error { return labcmd.List(c.OutOrStdout()) },
	}
	c.AddCommand(newLabStartCommand(p), newLabCheckCommand(), newLabGoalsCommand(), newLabGradeCommand(),
		newLabServeCommand())
	return c
}

func newLabStartCommand(p cli.Program) *cobra.Command {
	var o labcmd.Start
	c := &cobra.Command{
		Use:   "start LAB DIR",
		Short: "Make a folder with the task and the skeleton of a lab",
		Long: `This command makes a Go module in a new or empty folder. The module has the task
with its figure, a part that lacks its hard lines, and a test. For the lab log,
the folder gets the task and a starter kit in Python or Go.`,
		Example: `  paxon lab start 2 ~/lab2
  paxon lab start log --language python ~/log
  paxon lab start 6 ~/lab6 --goal p3K7-p1D4
  paxon lab start 10 ~/lab10 --from ~/lab2 --from ~/lab3 --from ~/lab5`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) != 2 {
				return cli.Usagef("arguments %q: expected the number of a lab and a folder", args)
			}
			return o.Run(c.Context(), p, args[0], args[1], c.OutOrStdout())
		},
	}
	f := c.Flags()
	f.StringVar(&o.Goal, "goal", "", "lab 6: the `CODE` of your own goal, from your teacher")
	f.StringVar(&o.Language, "language", "", "lab log: the `LANGUAGE` of the starter kit, python or go")
	f.StringArrayVar(&o.From, "from", nil, "lab 10: take your part from the `FOLDER` of lab 2, 3 or 5")
	return c
}

func newLabGoalsCommand() *cobra.Command {
	var key string
	c := &cobra.Command{
		Use:   "goals --key SECRET STUDENT...",
		Short: "Give each student of a course an own goal for lab 6",
		Long: `This command prints the code of each student's goal, for paxon lab start 6 --goal.
A student's name must be that of the submission, or that in an export's file names.
paxon lab grade --own-goals finds the same goals from the same key.`,
		Example: `  paxon lab goals --key SECRET ada bob`,
		RunE: func(c *cobra.Command, args []string) error {
			return labcmd.Goals(key, args, c.OutOrStdout())
		},
	}
	c.Flags().StringVar(&key, "key", "", "the `SECRET` from which the goals follow")
	return c
}

func newLabCheckCommand() *cobra.Command {
	o := labcmd.Check{Dir: "."}
	c := &cobra.Command{
		Use:   "check [DIR]",
		Short: "Judge your work, and show where it differs from a sound part",
		Long: `This command checks the laws of parts, and then runs the conformance suite. After
a failure it prints the property, a short schedule, and the event at which your
part differs from a sound one. It draws that event in DIR/verdict.svg.
In the lab log, it runs your program through six stages, up to the first failure.

The work runs with your rights. With --key it is taken for a student's, so the
command needs a container and --isolated, as paxon lab grade does.

Exit status: 1 if the work does not pass. With --open or --watch, the command
serves the page on 127.0.0.1 until Ctrl-C.`,
		Example: `  paxon lab check
  paxon lab check --hint
  paxon lab check --stage 4 --seed 17 ~/log
  paxon lab check --watch ~/lab2`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 1 {
				return cli.Usagef("arguments %q: expected at most one folder", args)
			}
			if len(args) == 1 {
				o.Dir = args[0]
			}
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	f.BoolVar(&o.Hint, "hint", false, "show one more hint; hints are counted, and cost no points")
	f.StringVar(&o.Words, "words", "lamport", "write the verdict in the `WORDS` of lamport or paper")
	f.BoolVar(&o.Open, "open", false, "open the verdict on the teaching page")
	f.BoolVar(&o.Watch, "watch", false, "open the page, and judge again after each save")
	f.StringVar(&o.Out, "out", "", "write the page with the verdict to `FOLDER`, where it works offline")
	f.BoolVar(&o.NoBrowser, "no-browser", false, "print the address of the page, and open no browser")
	f.IntVar(&o.Port, "port", 0, "port of the page; 0 for any free one")
	f.StringVar(&o.Key, "key", "", "repeat the runs of paxon lab grade with this `SECRET`")
	addIsolatedFlag(c, &o.Isolated)
	f.IntVar(&o.Stage, "stage", 0, "lab log: run only the stage `NUMBER`, from 1 to 6")
	f.Uint64Var(&o.Seed, "seed", 0, "lab log: repeat the run of this `SEED`; with --runs, begin there")
	f.IntVar(&o.Runs.Runs, "runs", 0, "lab log: the `NUMBER` of runs in each simulated stage")
	addLabLimits(c, &o.Limits)
	return c
}

func newLabServeCommand() *cobra.Command {
	o := labcmd.Serve{Dir: "."}
	c := &cobra.Command{
		Use:   "serve --id NUMBER [DIR]",
		Short: "Run your program of the lab log as one of three real processes",
		Long: `This command gives your program a UDP port on 127.0.0.1, a file in DIR/data, and
real timers. Run it in three terminals, with the numbers 1, 2 and 3. Each line
that you type is a request, and each delivery is printed with its position.`,
		Example: `  paxon lab serve --id 1 ~/log`,
		RunE: func(c *cobra.Command, args []string) error {
			if len(args) > 1 {
				return cli.Usagef("arguments %q: expected at most one folder", args)
			}
			if len(args) == 1 {
				o.Dir = args[0]
			}
			return o.Run(c.Context(), c.InOrStdin(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	c.Flags().IntVar(&o.ID, "id", 0, "the `NUMBER` of this process: 1, 2 or 3")
	c.Flags().IntVar(&o.Port, "port", 7401, "UDP port of process 1; the others have the next two")
	return c
}

func newLabGradeCommand() *cobra.Command {
	var o labcmd.Grade
	c := &cobra.Command{
		Use:   "grade --key SECRET SUBMISSION...",
		Short: "Give points to the submissions of a course",
		Long: `This command grades submissions to one lab, and writes a CSV with points for each
property. A submission is a folder, a zip file or a single file. The export of a
course system may be the only argument. Of a numbered lab, only the student's
part counts, and not its go.mod or its tests. The same key gives the same grades.
Rows appear in order as they are finished, and an interrupted run keeps them.

Exit status: 1 if a submission could not be judged. Its row then has no number,
and its note has the reason.

Submissions are programs, and run with your rights. So run this command in a
container without a network, and confirm that with --isolated. The flag itself
isolates nothing. Lab 6 and --story run no code, and need neither.`,
		Example: `  paxon lab grade --isolated --key SECRET --out grades.csv submissions/*
  paxon lab grade --isolated --key SECRET --lab log --out grades.csv export.zip
  paxon lab grade --isolated --key SECRET --lab 2 --tests hidden --json ada
  paxon lab grade --key SECRET --lab 6 --own-goals submissions/*
  paxon lab grade --story lost-promise links/*`,
		RunE: func(c *cobra.Command, args []string) error {
			o.Submissions = args
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	f.StringVar(&o.Key, "key", "", "the `SECRET` from which the seeds of the random runs follow")
	f.StringVar(&o.Out, "out", "", "write the CSV to `FILE`, and print a summary")
	f.BoolVar(&o.JSON, "json", false, "print one JSON object for each submission")
	f.StringVar(&o.Lab, "lab", "", "`NUMBER` of the lab, or log; by default that of the submissions")
	f.StringVar(&o.Tests, "tests", "", "also run the Go tests in `FOLDER` on each part")
	f.BoolVar(&o.OwnGoals, "own-goals", false, "lab 6: demand the goals of paxon lab goals")
	f.StringVar(&o.Story, "story", "", "grade links that solve the task of the story `NAME`, and no lab")
	addIsolatedFlag(c, &o.Isolated)
	f.IntVar(&o.TestPoints, "test-points", 10, "points for each of these tests")
	addLabLimits(c, &o.Limits)
	return c
}

func addIsolatedFlag(c *cobra.Command, isolated *bool) {
	c.Flags().BoolVar(isolated, "isolated", false,
		"confirm that this runs in a container, where a student's code can harm nothing")
}

func addLabLimits(c *cobra.Command, l *labcmd.Limits) {
	c.Flags().DurationVar(&l.Timeout, "timeout", 0,
		"give no verdict if a build, a part or a stage takes longer; 0 for no limit")
	c.Flags().Uint64Var(&l.Memory, "memory", 1024, "limit of memory for one part, in MiB")
}
