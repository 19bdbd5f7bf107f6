//go:build !js

package command

import (
	"io"
	"iter"

	"github.com/spf13/cobra"

	"paxon/command/internal/cli"
	"paxon/draw"
	"paxon/sim"
)

// exportOptions are the flags of paxon export.
type exportOptions struct {
	format, out, without string
}

func newExportCommand() *cobra.Command {
	var o exportOptions
	c := &cobra.Command{
		Use:   "export TRACE",
		Short: "Convert the trace of a simulated run for another program",
		Long: `Convert the trace of a simulated run, which "paxon sim --trace" has written, for
another program.

Formats:
  shiviz  a log with vector clocks for ShiViz, which draws it. ShiViz asks for a
          regular expression that takes the log apart. It is:
          ` + draw.ShiVizParser + `

Lost messages and broken links belong to no process and are left out. A
violation is an event of a process of its own. The clocks ignore what is left
out.`,
		Example: `  paxon sim --seed 42 --trace run.ndjson
  paxon export --format shiviz run.ndjson --out run.log`,
		Args: oneTrace,
		RunE: func(c *cobra.Command, args []string) error { return runExport(c, args[0], o) },
	}
	f := c.Flags()
	f.StringVar(&o.format, "format", "", "`FORMAT` of the result, required: shiviz")
	f.StringVarP(&o.out, "out", "o", "", "write to `FILE` (default standard output)")
	f.StringVar(&o.without, "without", cli.List(draw.DefaultWithout()),
		"leave these kinds out: a `LIST` of "+cli.List(draw.Kinds())+"; or none")
	return c
}

func runExport(c *cobra.Command, trace string, o exportOptions) error {
	kinds, err := draw.ParseKinds(o.without)
	if err != nil {
		return cli.Usagef("--without: %w", err)
	}
	if o.format != "shiviz" {
		return cli.Usagef("--format %q: expected shiviz", o.format)
	}
	export := func(out io.Writer) error {
		return withTrace(trace, func(events iter.Seq2[sim.TraceEvent, error]) error {
			return draw.ShiViz(out, events, kinds)
		})
	}
	if o.out == "" {
		return export(c.OutOrStdout())
	}
	return cli.WriteFile(o.out, export)
}
