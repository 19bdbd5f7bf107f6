package benchcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"paxon/bench/expected"
	"paxon/bench/figures"
	"paxon/bench/tables"
	"paxon/command/internal/cli"
)

// CheckOptions are the flags of paxon bench that compare figures and tables with what is expected.
type CheckOptions struct {
	Check            bool
	Record, Expected string // Directories.
}

// checks reports whether the command compares or records.
func (o *Options) checks() bool { return o.Check || o.Record != "" }

// planCheck checks the flags.
func (o *Options) planCheck() error {
	switch {
	case o.Expected != "" && !o.Check:
		return cli.Usagef("--expected without --check: expected both")
	case o.checks() && !o.given("figure") && !o.given("table"):
		return cli.Usagef("--check and --record: expected --figure or --table as well")
	case o.Record != "" && o.given("figure") && o.Scale == string(figures.Machine):
		return cli.Usagef("--record and --scale machine: expected --scale paper, because simulated " +
			"values are recorded")
	case o.Check && o.JSON == "-":
		return cli.Usagef("--check and --json -: expected a file, because the comparison is printed")
	case o.checks() && (o.given("variant") || o.given("processes")):
		return cli.Usagef("--check and --record with --variant or --processes: expected neither, " +
			"because the expected values are those of the paper's own lines")
	}
	return errors.Join(cli.CheckDirectory("record", o.Record), cli.CheckDirectory("expected", o.Expected))
}

// expectations are the expected values.
func (o *Options) expectations() fs.FS {
	if o.Expected != "" {
		return os.DirFS(o.Expected)
	}
	return expected.Paxon()
}

// conclude records and compares charts.
func (o *Options) conclude(charts []figures.Chart, out io.Writer) error {
	if o.Record != "" {
		for _, c := range charts {
			if c.Scale != figures.Paper {
				continue
			}
			if err := expected.Write(o.Record, c.Name, c.Values()); err != nil {
				return err
			}
		}
	}
	if !o.Check {
		return nil
	}
	if i := slices.IndexFunc(charts, func(c figures.Chart) bool { return c.Scale != figures.Paper }); i >= 0 {
		cli.Say(out, "%s\n", charts[i].Host.Caption(true))
	}
	verdicts, err := figures.Check(charts, o.expectations())
	if err != nil {
		return o.unrecorded(err)
	}
	return judge(verdicts, out)
}

// checkTables simulates tables, and records or compares them. Nothing is measured on this machine.
func (o *Options) checkTables(ctx context.Context, out io.Writer) error {
	if flag := o.otherThan("table", "check", "record", "expected"); flag != "" {
		return cli.Usagef("--check or --record with --table and --%s: expected no other flag, "+
			"because only simulated values are compared", flag)
	}
	names := tables.SimulatedNames()
	if o.Table != cli.Everything {
		if !slices.Contains(names, o.Table) {
			return cli.Usagef("--table %q with --check or --record: expected all or one of %s, which are "+
				"simulated", o.Table, strings.Join(names, ", "))
		}
		names = []string{o.Table}
	}
	var verdicts []expected.Verdict
	for _, table := range names {
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		if o.Record != "" {
			name, rows, err := tables.Simulate(table)
			if err == nil {
				err = expected.Write(o.Record, name, tables.Points(table, rows))
			}
			if err != nil {
				return err
			}
		}
		if o.Check {
			more, err := tables.Check(table, o.expectations())
			if err != nil {
				return o.unrecorded(err)
			}
			verdicts = append(verdicts, more...)
		}
	}
	if !o.Check {
		return nil
	}
	return judge(verdicts, out)
}

// unrecorded says how to make expected values that are missing.
func (o *Options) unrecorded(err error) error {
	if errors.Is(err, fs.ErrNotExist) && o.Expected != "" {
		return fmt.Errorf("--expected %s: %w: write the file with --record", o.Expected, err)
	}
	return err
}

// judge prints verdicts. Its error says how many claims do not hold.
func judge(verdicts []expected.Verdict, out io.Writer) error {
	if err := expected.Print(out, verdicts); err != nil {
		return err
	}
	failed := 0
	for _, v := range verdicts {
		if v.Failed() {
			failed++
		}
	}
	if failed > 0 {
		return fmt.Errorf("%d of %d claims do not hold", failed, len(verdicts))
	}
	return nil
}
