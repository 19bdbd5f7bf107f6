//go:build !js

package command

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"paxon/bench/regions"
	"paxon/command/internal/cli"
	"paxon/command/internal/shell"
	"paxon/command/internal/simcmd"
	"paxon/internal/grid"
	"paxon/seasons"
	"paxon/seasons/catalog"
	"paxon/sim/costs"
)

// addVariantFlag makes a command take a variant by name.
func addVariantFlag(f *pflag.FlagSet, p cli.Program, variant *string) {
	f.StringVar(variant, "variant", catalog.Default, "`NAME` of the variant: "+p.Catalog.Offered()+
		"; the order of the seasons does not matter; winter=2 lets 2 processes fail for good")
}

// The period in which costs are counted for the table.
const (
	countedProcesses = 3
	countedWindow    = 4
)

func newVariantsCommand(p cli.Program) *cobra.Command {
	var asJSON bool
	var latency string
	c := &cobra.Command{
		Use:   "variants",
		Short: "List the variants of the algorithm, with their grades, assumptions and costs",
		Long: fmt.Sprintf(`List the variants that --variant takes. A variant is a set of algorithms, named
by the seasons that it combines. All combinations of the four seasons of the
paper "Deconstructing Paxos" come first. The usual ones of the Paxos family
follow (docs/family.md). Each row has its grade, its assumptions and its costs:

  grade         production, experimental or for teaching: the lowest of its seasons
                (docs/grades.md)
  decision      what the leader waits for, from its proposal to the decision
  delivery      what another process waits for, from its broadcast to its delivery
                (stable: until the application may act, if that is earlier)
  messages      sent for one delivery, by all processes together
  forced logs   fsyncs for one delivery, at all processes together

"2 steps, 1 force" is a message and its answer, with one fsync on the way. A
read is one of a shared disk.

The costs are counted in a simulated run of %d processes without faults that
decide %d instances at a time. For a variant that refuses %d processes, the next
larger number that it takes stands below its name. Where processes own the
instances in turn, one process broadcasts one message at a time.

--latency says which variant is fastest with a process in each of 2 to %d places,
where its leader belongs, and what it costs. It prefers a variant whose members
can change. It simulates the variants with each leader. The file has the round
trips in milliseconds, as a table or in lines such as
"Paris,Tokyo,217" (docs/benchmarks.md).`,
			countedProcesses, countedWindow, countedProcesses, regions.MaxPlaces),
		Example: `  paxon variants

  # With the costs of a broadcast by the leader, too.
  paxon variants --json

  # The best variant for your regions.
  paxon variants --latency places.csv`,
		Args: shell.NoArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if c.Flags().Changed("latency") {
				return advise(c, p, latency, asJSON)
			}
			variants := listVariants(p.Catalog)
			if asJSON {
				return printIndented(c.OutOrStdout(), variants)
			}
			return printVariants(c.OutOrStdout(), variants)
		},
	}
	c.Flags().BoolVar(&asJSON, "json", false, "print the list as JSON")
	c.Flags().StringVar(&latency, "latency", "",
		"find the best variant for the round trips in this CSV `FILE`")
	return c
}

func printIndented(w io.Writer, v any) error {
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(v)
}

// jsonVariant is a composition for programs.
type jsonVariant struct {
	Name    string   `json:"name"`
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
}

// listVariants counts the costs of all compositions.
func listVariants(c *catalog.Catalog) []jsonVariant {
	var all []jsonVariant
	for _, e := range c.All() {
		v := jsonVariant{
			Name: e.Name, Default: e.Name == catalog.Default, Assumes: e.Assumes,
			Grade: c.Grade(e.Name).Grade, Editable: e.Fixed == "",
		}
		if err := v.count(e.Variant); err != nil {
			v.Processes, v.Uncounted = 0, err.Error()
		}
		all = append(all, v)
	}
	return all
}

// count counts the costs with the least number of processes that the variant takes, from countedProcesses on.
func (v *jsonVariant) count(of seasons.Variant) error {
	v.Processes = countedProcesses
	for of.Check(v.Processes) != nil {
		if v.Processes++; v.Processes > simcmd.MaxProcesses {
			return fmt.Errorf("it takes none of %d to %d processes", countedProcesses, simcmd.MaxProcesses)
		}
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

// printVariants prints the list for people.
func printVariants(w io.Writer, variants []jsonVariant) error {
	const widest = 44
	t := grid.New("variant", "grade", "assumes", "decision", "delivery", "messages", "forced\nlogs")
	t.Wrap(widest, 2)
	for _, v := range variants {
		t.Rule()
		name := v.Name
		if v.Default {
			name += "\n(default)"
		}
		assumes := strings.Join(v.Assumes, ";\n")
		if v.Uncounted != "" {
			t.Add(name, v.Grade, assumes+"\n(not counted: "+v.Uncounted+")")
			continue
		}
		if v.Processes != countedProcesses {
			name += fmt.Sprintf("\n(%d processes)", v.Processes)
		}
		delivery := v.Another.Delivery.String()
		if stable := v.Another.Stable; stable != (costs.Path{}) {
			delivery += "\nstable: " + stable.String()
		}
		t.Add(name, v.Grade, assumes, v.Leader.Decision, delivery, v.Another.Messages, v.Another.Forced)
	}
	_, err := fmt.Fprintln(w, t.String())
	return err
}
