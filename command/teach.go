//go:build !js

package command

import (
	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/teachcmd"
	"paxon/sim"
)

func newTeachCommand(p cli.Program) *cobra.Command {
	o := teachcmd.Options{Program: p}
	c := &cobra.Command{
		Use:   "teach [STORY | SCHEDULE | FOLDER | LINK]",
		Short: "Step, break and rewind any variant on a page in the browser",
		Long: `This command serves the teaching page on 127.0.0.1 until Ctrl-C, and opens it in
the browser. The page runs the real code of any variant in the simulator. You
can lose messages, crash processes, go back, and see which property falls.

The page opens on the argument: the name of a story, a schedule.json, the folder
of a violation, or a link of the page. A link needs quotes in a shell.

With --out the command writes the page as a folder, with slides as a PDF, a
handout and notes. Its index.html opens by a double click, and needs no network.
Any web server can publish it: --for students leaves out notes and solutions.

A release has the page built in. A clone builds it with Go; PAXON_SOURCE names
the clone if it is not found. A program with seasons of its own builds itself
for the browser, and opens on its first season.`,
		Example: `  paxon teach
  paxon teach --list
  paxon teach ack-before-force
  paxon teach --variant fall+spring --processes 5
  paxon teach --variant caspaxos/retries-blindly
  paxon teach schedule.json

  # A folder to publish. Its slides and handout link to that address.
  paxon teach --out site --for students --url https://example.org/paxos/

  # A folder for a course, with stories and a lecture of your own.
  paxon teach --stories stories --lecture lecture.yaml --out course`,
		RunE: func(c *cobra.Command, args []string) error {
			o.Arguments, o.Given, o.Note = args, shell.GivenFlags(c), shell.Notes(c)
			return o.Run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	f.StringVar(&o.Out, "out", "", "write the page to the folder `DIR`, and serve nothing")
	f.IntVar(&o.Port, "port", teachcmd.DefaultPort,
		"serve on `PORT`, 0 for any; a free one replaces the default if that is taken")
	f.BoolVar(&o.NoBrowser, "no-browser", false, "print the URL, and open no browser")
	f.StringVar(&o.Variant, "variant", "",
		"begin a run of the variant `NAME`: one that paxon variants lists, caspaxos, or caspaxos/MISTAKE")
	f.StringVar(&o.Level, "level", "",
		"begin a run at `LEVEL`: one of "+cli.List(sim.Levels())+
			" (default: consensus for paxos, register for caspaxos, else all)")
	f.IntVar(&o.Processes, "processes", 0,
		"begin a run with `N` processes (default: 3, or a number that the variant takes)")
	f.StringArrayVar(&o.Stories, "stories", nil,
		"add the stories in `DIR`, in place of built-in ones of the same name; repeatable")
	f.StringVar(&o.Lecture, "lecture", "",
		"take the lecture from the YAML `FILE`, or the built-in 45, 90, week-1, week-2 or caspaxos "+
			"(default 90)")
	f.StringVar(&o.For, "for", "teachers",
		"make the page for `READERS`: teachers, or students, who get no notes and no solutions")
	f.StringVar(&o.URL, "url", "", "let slides and handout link to the page at `URL`")
	f.StringVar(&o.Words, "words", "lamport", "write slides and handout in the `WORDS` of lamport or paper")
	f.BoolVar(&o.List, "list", false, "print the names of the stories, and serve nothing")
	f.StringVar(&o.Source, "source", "",
		"the `DIR` of the main package, for a program with seasons of its own")
	return c
}
