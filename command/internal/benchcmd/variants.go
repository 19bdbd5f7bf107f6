package benchcmd

import (
	"io"
	"slices"
	"strings"

	"paxon/bench"
	"paxon/bench/figures"
	"paxon/bench/regions"
	"paxon/command/internal/cli"
	"paxon/seasons"
)

// variantNames returns the names of --variant, and whether they stand for all.
func (o *Options) variantNames() (names []string, all bool) {
	if slices.Equal(o.Dimensions.Variants, []string{cli.Everything}) {
		return o.Program.Catalog.Names(), true
	}
	return o.Dimensions.Variants, false
}

// fitting returns the names of --variant, and refuses one that does not fit. Of all variants it leaves such
// ones out, and says so in the notes.
func (o *Options) fitting(notes io.Writer, fits func(seasons.Variant) error) (kept []string, err error) {
	names, all := o.variantNames()
	for _, name := range names {
		v, err := o.Program.Catalog.ByName(name)
		if err == nil {
			err = fits(v)
		}
		switch {
		case err != nil && !all:
			return nil, cli.Usagef("--variant %s: %w", name, err)
		case err != nil:
			cli.Say(notes, "%s: skipped: %s: %v\n", o.Program.Name, name, err)
		default:
			kept = append(kept, name)
		}
	}
	return kept, nil
}

// inPlaces says why the processes of a variant cannot be apart, as with --rtt or --bandwidth.
func inPlaces(v seasons.Variant) error {
	switch {
	case v.Disks:
		return regions.ErrDisks
	case v.Rows:
		return regions.ErrTable
	}
	return nil
}

// extendFigures gives the figures other numbers of processes, and lines for variants, if the flags say so.
// The notes have what is left out.
func (o *Options) extendFigures(c *figures.Config, notes io.Writer) error {
	if o.given("processes") {
		if err := o.numberFigures(c); err != nil {
			return err
		}
	}
	if !o.given("variant") {
		return nil
	}
	names, all := o.variantNames()
	var variants []seasons.Variant
	for _, name := range names {
		v, err := o.Program.Catalog.ByName(name)
		if err != nil {
			return cli.Usagef("--variant: %w", err)
		}
		variants = append(variants, v)
	}
	with, left, err := figures.Beside(c.Figures, c.Scales, variants, o.Program.Catalog)
	if err != nil {
		return cli.Usagef("--variant %s: %w", strings.Join(o.Dimensions.Variants, ","), err)
	}
	for _, l := range left {
		if l.Nowhere && !all {
			return o.refuse(l)
		}
	}
	o.tell(left, notes)
	c.Figures = with
	return nil
}

// refuse says why none of the figures can have a variant.
func (o *Options) refuse(l figures.Left) error {
	if v, err := o.Program.Catalog.ByName(l.Variant); err == nil && l.Processes != nil {
		if err := cli.CheckNumber(v, l.Processes[0], bench.MaxProcesses); err != nil {
			return err
		}
	}
	return cli.Usagef("--variant %s: %s cannot have it: %w", l.Variant, l.Chart, l.Reason)
}

// tell writes a line for each chart and reason.
func (o *Options) tell(left []figures.Left, notes io.Writer) {
	for len(left) > 0 {
		first := left[0]
		var what []string
		left = slices.DeleteFunc(left, func(l figures.Left) bool {
			same := l.Chart == first.Chart && l.Reason.Error() == first.Reason.Error()
			if same {
				what = append(what, l.What())
			}
			return same
		})
		cli.Say(notes, "%s: %s is without %s: %v\n", o.Program.Name, first.Chart, strings.Join(what, ", "),
			first.Reason)
	}
}

// numberFigures gives the figures the numbers of processes of the command line.
func (o *Options) numberFigures(c *figures.Config) error {
	const least = 2 // One broadcasts, and another one leads.
	numbers := slices.Compact(slices.Sorted(slices.Values(o.Dimensions.Processes)))
	for _, n := range numbers {
		if n < least || n > bench.MaxProcesses {
			return cli.Usagef("--processes %d: expected %d to %d with --figure", n, least, bench.MaxProcesses)
		}
	}
	if len(numbers) == 0 {
		return cli.Usagef("--processes: none given, expected at least one number")
	}
	var with []figures.Figure
	for _, f := range c.Figures {
		changed, ok := f.With(numbers)
		if !ok {
			return cli.Usagef("--processes with figure %s, which has its own: expected one of 23a, 23b, "+
				"26a and 26b", f.Name)
		}
		with = append(with, changed)
	}
	c.Figures = with
	return nil
}
