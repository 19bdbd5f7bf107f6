package benchcmd

import (
	"errors"
	"fmt"
	"io"

	"paxon/bench/regions"
	"paxon/bench/rtt"
	"paxon/bench/tables"
	"paxon/command/internal/cli"
	"paxon/seasons"
)

// RoundTripOptions are the distances between processes.
type RoundTripOptions struct {
	RTT        string     // A file.
	RoundTrips rtt.Matrix // What it has. Without --rtt there are no places.
}

// simulatedOnly is the --scale that leaves out what real processes are measured for.
const simulatedOnly = "simulated"

// readRoundTrips reads the file of --rtt if there is one.
func (o *Options) readRoundTrips() (err error) {
	if !o.given("rtt") {
		return nil
	}
	if o.RoundTrips, err = rtt.ReadFile(o.RTT); err != nil {
		return cli.Usagef("--rtt %w", err)
	}
	return nil
}

// planPlaces completes the configuration of tables with --rtt, and with the flags that need it.
func (o *Options) planPlaces(c *tables.Config, notes io.Writer) (err error) {
	c.Catalog = o.Program.Catalog
	if o.Table == "regions" {
		return o.planRegions(c)
	}
	if o.Table == tables.SeasonsTable && o.given("variant") && !o.given("rtt") {
		c.Variants, err = o.fitting(notes, func(v seasons.Variant) error { return v.Check(v.Usual(3)) })
		return err
	}
	if !o.given("rtt") {
		if o.given("variant") {
			return cli.Usagef("--table and --variant without --rtt: expected one of them, because a " +
				"table has its own")
		}
		return nil
	}
	if o.Table != "wan" {
		return cli.Usagef("--table %s and --rtt: expected --table wan or regions", o.Table)
	}
	if err := o.readRoundTrips(); err != nil {
		return err
	}
	c.RoundTrips, c.Scale = o.RoundTrips, 1
	c.SimulatedOnly = o.Scale == simulatedOnly
	if o.given("variant") {
		c.Variants, err = o.fitting(notes, o.checkPlaces)
	}
	return err
}

// planRegions completes the configuration of the table regions.
func (o *Options) planRegions(c *tables.Config) (err error) {
	if flag := o.otherThan("table", "rtt", "variant", "json", "plots", "width", "no-title"); flag != "" {
		return cli.Usagef("--table regions and --%s: expected one of them, because this table is "+
			"simulated with loads of its own", flag)
	}
	if err := o.readRoundTrips(); err != nil {
		return err
	}
	c.RoundTrips = o.RoundTrips
	if err := regions.Check(c.RoundTrips); err != nil && o.given("rtt") {
		return cli.Usagef("--rtt %s: %w", o.RTT, err)
	}
	if _, all := o.variantNames(); all || !o.given("variant") {
		return nil
	}
	c.Variants, err = o.fitting(io.Discard, func(v seasons.Variant) error {
		if !o.given("rtt") {
			return nil
		}
		return regions.Fits(v, len(c.RoundTrips.Names))
	})
	return err
}

// checkPlaces says why a variant cannot have a process in each place.
func (o *Options) checkPlaces(v seasons.Variant) error {
	if err := inPlaces(v); err != nil {
		return err
	}
	if err := v.Check(len(o.RoundTrips.Names)); err != nil {
		return fmt.Errorf("%d places in %s: %w", len(o.RoundTrips.Names), o.RTT, err)
	}
	if r := v.Roles; r != nil && (len(r.Learners) < len(o.RoundTrips.Names) || r.Proposers[0] != 1) {
		return errors.New("the table wan reads at every process, and p1 leads: expected that all learn, " +
			"and that p1 proposes; --table regions takes separate clients")
	}
	return nil
}
