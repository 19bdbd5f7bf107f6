//go:build !js

package command

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/schollz/progressbar/v3"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/bench/regions"
	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/simcmd"
	"paxon/internal/tooling/grid"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

// addVariantFlag makes a command take a variant by name.
func addVariantFlag(f *pflag.FlagSet, p cli.Program, variant *string) {
	f.StringVar(variant, "variant", catalog.Default, "`NAME` of the variant: "+p.Offered+
		"; the order of the seasons does not matter; winter=2 lets 2 processes fail for good")
}

// The period in which costs are counted for the table.
const (
	countedProcesses = 3
	countedWindow    = 4
	mostCounted      = 9 // For --processes. Counting all variants then takes some seconds.
)

// titleColumns is the length of the longest name of a built-in variant.
const titleColumns = 29

const variantsExamples = `  paxon variants

  # What each variant needs of its processes, disks and clocks.
  paxon variants --assumptions

  # With the costs of a broadcast by the leader, too.
  paxon variants --json

  # The best variant for your regions.
  paxon variants --latency places.csv`

func newVariantsCommand(p cli.Program) *cobra.Command {
	var asJSON, assumptions bool
	var latency string
	var processes int
	c := &cobra.Command{
		Use:   "variants",
		Short: "List the variants of the algorithm, with their grades, assumptions and costs",
		Long: fmt.Sprintf(`List the variants that --variant takes. A variant is a set of algorithms, named
by the seasons that it combines. All combinations of the four seasons of the
paper "Deconstructing Paxos" come first. The usual ones of the Paxos family
follow (docs/family.md). Each row has the name by which the field knows the
variant, such as Multi-Paxos or Disk Paxos, its grade and its costs:

  grade         production, experimental or for teaching: the lowest of its seasons
                (docs/grades.md)
  decision      what the leader waits for, from its proposal to the decision
  delivery      what another process waits for, from its broadcast to its delivery
                (stable: until the application may act, if that is earlier)
  messages      sent for one delivery, by all processes together
  fsyncs        for one delivery, at all processes together

A delay is one message delay. So "2 delays, 1 fsync" is a message and its answer,
with one fsync on the way. A disk read is one of a shared disk.

The costs are counted in a simulated run of %d processes without faults that
decide %d instances at a time. For a variant that refuses %d processes, the next
larger number that it takes stands below its name. Where processes own the
instances in turn, one process broadcasts one message at a time.

--processes counts with up to %d. It also shows how many messages the
busiest process sends and receives for one broadcast by the leader.

--latency says which variant is fastest with a process in each of 2 to %d places,
where its leader belongs, and what it costs. It prefers a variant whose members
can change. It simulates the variants with each leader. The file has the round
trips in milliseconds, as a table or in lines such as
"Paris,Tokyo,217" (docs/benchmarks.md).`,
			countedProcesses, countedWindow, countedProcesses, mostCounted, regions.MaxPlaces),
		Example: variantsExamples,
		Args:    shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if err := checkCounted(c.Flags(), processes, assumptions && !asJSON); err != nil {
				return err
			}
			if c.Flags().Changed("latency") {
				if assumptions {
					return cli.Usagef("--assumptions with --latency: expected one of them")
				}
				return advise(c, p, latency, asJSON)
			}
			if assumptions && !asJSON {
				return printAssumptions(c.OutOrStdout(), p.Catalog)
			}
			variants := listVariants(c.ErrOrStderr(), p.Catalog, processes, c.Flags().Changed("processes"))
			if asJSON {
				return printIndented(c.OutOrStdout(), variants)
			}
			return printVariants(c.OutOrStdout(), variants)
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the list as JSON, with costs and assumptions")
	c.Flags().BoolVar(&assumptions, "assumptions", false, "print what each variant assumes, not its costs")
	c.Flags().IntVar(&processes, "processes", countedProcesses, "count the costs with `N` processes")
	c.Flags().StringVar(&latency, "latency", "",
		"find the best variant for the round trips in this CSV `FILE`")
	return c
}

// checkCounted refuses a --processes that is out of range, or that would have no effect.
func checkCounted(f *pflag.FlagSet, processes int, onlyAssumptions bool) error {
	switch {
	case !f.Changed("processes"):
	case f.Changed("latency") || onlyAssumptions:
		return cli.Usagef("--processes with --latency or --assumptions: expected one of them")
	case processes < countedProcesses || processes > mostCounted:
		return cli.Usagef("--processes %d: expected %d to %d; paxon bench --simulated takes more",
			processes, countedProcesses, mostCounted)
	}
	return nil
}

func printIndented(w io.Writer, v any) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(v)
}

// jsonVariant is a composition for programs.
type jsonVariant struct {
	Name    string   `json:"name"`
	KnownAs string   `json:"knownAs,omitempty"`
	Default bool     `json:"default"`
	Assumes []string `json:"assumes"`
	// Grade is the lowest of its seasons.
	Grade    catalog.Grade `json:"grade"`
	Editable bool          `json:"membersCanChange"`
	// Processes is how many the costs are counted with, 0 if Uncounted says why they are not.
	Processes int         `json:"processes"`
	Uncounted string      `json:"uncounted,omitempty"`
	Leader    costs.Costs `json:"leaderBroadcasts"`
	Another   costs.Costs `json:"anotherBroadcasts"`
	// Busiest is the most messages that one process sends and receives for a broadcast by the leader.
	// Only --processes counts it.
	Busiest float64 `json:"messagesAtBusiest,omitempty"`

	asked int // The number of processes that was asked for.
}

// listVariants counts the costs of all compositions, with at least so many processes. It shows its progress
// if notes is a terminal.
func listVariants(notes io.Writer, c *catalog.Catalog, processes int, withBusiest bool) []jsonVariant {
	entries := c.All()
	bar := cli.NewBar(notes, int64(len(entries)), progressbar.OptionShowCount())
	defer bar.Clear()
	var all []jsonVariant
	for done, e := range entries {
		bar.Describe("counting %s", e.Name)
		bar.Set(int64(done))
		v := describeVariant(c, e, processes)
		err := v.count(e.Variant)
		if err == nil && withBusiest {
			err = v.countBusiest(e.Variant)
		}
		if err != nil {
			v.Processes, v.Uncounted = 0, err.Error()
		}
		all = append(all, v)
	}
	return all
}

// describeVariant gives all of a composition but its costs, which need a simulation.
func describeVariant(c *catalog.Catalog, e catalog.Entry, processes int) jsonVariant {
	return jsonVariant{
		Name: e.Name, Default: e.Name == catalog.Default, Assumes: e.Assumes,
		Grade: c.Grade(e.Name).Grade, Editable: e.Fixed == "", KnownAs: c.KnownAs(e.Name),
		Processes: leastProcesses(e.Variant, processes), asked: processes,
	}
}

// leastProcesses is the least number that a variant takes from a given one on, 0 if there is none.
func leastProcesses(v seasons.Variant, from int) int {
	for n := from; n <= simcmd.MaxProcesses; n++ {
		if v.Check(n) == nil {
			return n
		}
	}
	return 0
}

// count counts the costs with v.Processes processes.
func (v *jsonVariant) count(of seasons.Variant) error {
	if v.Processes == 0 {
		return fmt.Errorf("it takes none of %d to %d processes", v.asked, simcmd.MaxProcesses)
	}
	config := costs.Config{Variant: of, Processes: v.Processes, Window: countedWindow, Leader: true}
	if of.Stride != nil { // Its window holds fewer messages than instances.
		config.Window, config.InFlight = seasons.DefaultOptions().Limits.Window, 1
	}
	var err error
	if v.Leader, err = costs.Count(config); err != nil {
		config.Window = 1 // Some variants have one batch of a process in flight, so later ones wait.
		v.Leader, err = costs.Count(config)
	}
	if err != nil {
		return err
	}
	config.Leader = false
	v.Another, err = costs.Count(config)
	return err
}

// countBusiest finds the process with the most messages.
func (v *jsonVariant) countBusiest(of seasons.Variant) error {
	loads, err := costs.Loads(of, v.Processes)
	for _, l := range loads {
		v.Busiest = max(v.Busiest, l.Sent+l.Received)
	}
	return err
}

// printVariants prints the list for people, in 100 columns.
func printVariants(w io.Writer, variants []jsonVariant) error {
	t := grid.New("variant", "grade", "decision", "delivery", "messages", "fsyncs")
	for _, v := range variants {
		t.Rule()
		if v.Uncounted != "" {
			t.Add(v.title()+"\n"+grid.Wrapped("(not counted: "+v.Uncounted+")", titleColumns), v.Grade)
			continue
		}
		delivery := inLines(v.Another.Delivery)
		if stable := v.Another.Stable; stable != (costs.Path{}) {
			delivery += "\nstable after\n" + inLines(stable)
		}
		var messages any = v.Another.Messages
		if v.Busiest > 0 {
			messages = fmt.Sprintf("%.4g\nbusiest:\n%.4g", v.Another.Messages, v.Busiest)
		}
		t.Add(v.title(), v.Grade, inLines(v.Leader.Decision), delivery, messages, v.Another.Forced)
	}
	_, err := fmt.Fprintf(w, "%s\nA delay is one message delay. The flag --assumptions shows what each "+
		"variant assumes.\n", t.For(w))
	return err
}

// printAssumptions prints what each variant assumes, in 100 columns.
func printAssumptions(w io.Writer, c *catalog.Catalog) error {
	const assumesColumns = 60
	t := grid.New("variant", "assumes")
	t.Wrap(assumesColumns, 1)
	for _, e := range c.All() {
		v := describeVariant(c, e, countedProcesses)
		t.Rule()
		t.Add(v.title(), strings.Join(v.Assumes, ";\n"))
	}
	_, err := fmt.Fprintln(w, t.For(w))
	return err
}

// title is the first cell of a row. The name is never broken, so that it can be copied.
func (v *jsonVariant) title() string {
	title := v.Name
	if v.Default {
		title += " (default)"
	}
	if v.KnownAs != "" {
		title += "\n  " + strings.ReplaceAll(grid.Wrapped(v.KnownAs, titleColumns-2), "\n", "\n  ")
	}
	if v.Processes > v.asked {
		title += fmt.Sprintf("\n(%d processes)", v.Processes)
	}
	return title
}

// inLines is a path with a line for each kind of cost.
func inLines(p costs.Path) string {
	return strings.NewReplacer("step", "delay", "force", "fsync", "read", "disk read", ", ", "\n").
		Replace(p.String())
}
