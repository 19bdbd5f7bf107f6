package main

import (
	"cmp"
	"fmt"
	"math"
	"os"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/examples/coded"
	"paxon/internal/tooling/bandwidth"
	"paxon/internal/tooling/grid"
	"paxon/internal/tooling/plot"
	"paxon/seasons/catalog"
)

// A contestant is a variant of Paxon or another system, on full links.
type contestant struct {
	variant, system string
	least           int  // Processes.
	atLeader        bool // A variant has its load there, like another system.
	bound           bound
}

// A bound is the most payload that n processes deliver, as a share of one link's bandwidth.
type bound struct {
	name string
	of   func(n float64) float64
}

// shares is how many shares give a value back in the season coded.
const shares = 3

func contestants() []contestant {
	leader := bound{"1 / (n − 1)", func(n float64) float64 { return 1 / (n - 1) }}
	return []contestant{
		// Each process sends an nth of the messages to n − 1 others.
		{variant: "mencius", bound: bound{"n / (n − 1)", func(n float64) float64 { return n / (n - 1) }}},
		// Each process sends a message to the next one.
		{variant: "chain+fall+spring", atLeader: true, bound: bound{"1", func(float64) float64 { return 1 }}},
		// Only the odd processes deliver, and the leader sends to no other.
		{variant: "cheap+fall+spring", bound: bound{
			"2 / (n − 1), n odd", func(n float64) float64 { return 1 / math.Ceil(n/2-1) },
		}},
		{variant: catalog.Default, bound: leader},
		{variant: "thrifty+fall+spring", bound: leader}, // A spare acceptor gets the value with the decision.
		{system: "etcd", bound: leader},
		{system: "hashicorp", bound: leader},
		// The leader sends each follower a share, and then the value.
		{variant: fmt.Sprintf("coded=%d+fall+spring", shares), least: shares + 2, bound: bound{
			fmt.Sprintf("%d / (%d (n − 1))", shares, shares+1),
			func(n float64) float64 { return shares / ((shares + 1) * (n - 1)) },
		}},
	}
}

func (c contestant) title() string { return cmp.Or(c.variant, titleOf(c.system)) }

// withCoded is Paxon's catalog with the season of examples/coded.
func withCoded() (*catalog.Catalog, error) {
	season, err := coded.Season(shares)
	if err != nil {
		return nil, err
	}
	return catalog.New(season)
}

// The messages in flight take linksSeconds at the bound.
const (
	linksSize    = 4 << 10
	linksSeconds = 0.4
)

func newLinksCommand() *cobra.Command {
	var config bench.Config
	var processes []int
	var text, plots string
	c := &cobra.Command{
		Use:   "links",
		Short: "Measure throughput against the number of processes, on full links",
		Long: `Give each process an uplink and a downlink of one bandwidth. Measure what compositions of
Paxon and other systems deliver, beside the bound that each has on paper.

Messages have 4 KiB, and those in flight take 0.4 s at the bound. Other systems and the season chain
get them at the leader, which is their best case. Other variants get them at all processes.
docs/benchmarks.md explains the bounds.`,
		Example: "  go run . links --plots plots",
		Args:    noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			rate, err := bandwidth.Parse(text)
			if err != nil {
				return &usageError{fmt.Errorf("--bandwidth %w", err)}
			}
			if config.Catalog, err = withCoded(); err != nil {
				return err
			}
			if slices.Sort(processes); len(processes) == 0 || processes[0] < members {
				return &usageError{fmt.Errorf("--processes %v: expected %d or more", processes, members)}
			}
			return runLinks(c, config, rate, slices.Compact(processes), plots)
		},
	}
	f := c.Flags()
	f.StringVar(&text, "bandwidth", "20Mbit", "`RATE` of each uplink and each downlink")
	f.IntSliceVar(&processes, "processes", []int{3, 5, 7, 9}, "numbers of processes: a `LIST`")
	f.DurationVar(&config.Duration, "duration", 5*time.Second, "how long one measurement takes")
	f.IntVar(&config.Repeat, "repeat", 1, "how often each point is measured")
	f.StringVarP(&config.Dir, "dir", "d", "",
		"where to make the directories of the members (default that of the system)")
	f.StringVar(&plots, "plots", "", "also draw the picture full-links into `DIR`")
	return c
}

func runLinks(c *cobra.Command, config bench.Config, rate bandwidth.Rate, processes []int, dir string) error {
	var who []int // The contestant of each setting.
	for i, one := range contestants() {
		for _, n := range processes {
			inFlight := int(linksSeconds * rate.Bytes() * one.bound.of(float64(n)) / linksSize)
			s := bench.Setting{
				Processes: n, Variant: one.variant, System: one.system, Fsync: true, Bandwidth: int64(rate),
				At: bench.AtAll, Size: linksSize, Outstanding: max(2, inFlight/n),
			}
			if one.system != "" || one.atLeader {
				s.At, s.Outstanding = bench.AtLeader, max(2, inFlight)
			}
			if n >= one.least {
				config.Settings, who = append(config.Settings, s), append(who, i)
			}
		}
	}
	if err := config.Check(); err != nil {
		return &usageError{fmt.Errorf("--%w", err)}
	}
	if err := os.MkdirAll(cmp.Or(dir, "."), 0o700); err != nil {
		return err
	}
	show, finish := bar(c.ErrOrStderr(), config.Repeat*len(who))
	config.Progress = func(done, _ int, next bench.Setting) { show(done, next.Variant+next.System) }
	report, err := bench.Run(c.Context(), config)
	if finish(); err != nil {
		return err
	}
	table, picture := showLinks(report.Points, who, rate)
	text := table.For(c.OutOrStdout()) + "\n" + report.Conditions.Caption(config.Settings[0].Fsync)
	if _, err := fmt.Fprintln(c.OutOrStdout(), text); err != nil || dir == "" {
		return err
	}
	return plot.Style{}.Save(dir, "full-links", picture)
}

// showLinks has a line for each contestant, and a dashed one for each bound.
func showLinks(points []bench.Point, who []int, rate bandwidth.Rate) (*grid.Table, plot.Picture) {
	t := grid.Verbatim("system", "processes", "MB/s", "bound, MB/s", "of the bound",
		"bytes on the busiest link for a delivered byte", "changes of leader")
	t.Keys(2)
	p := plot.Picture{
		Title: "Throughput on full links",
		Conditions: fmt.Sprintf("uplinks and downlinks of %v, messages of 4 KiB, fsync on; "+
			"load at the leader for chain and Raft, otherwise at all processes", rate),
		X: plot.Axis{Label: "number of processes, n", Free: true},
		Y: plot.Axis{Label: "delivered payload, MB/s", Log: true},
	}
	add := func(line plot.Line, at plot.Point) {
		i := slices.IndexFunc(p.Lines, func(l plot.Line) bool { return l.Name == line.Name })
		if i < 0 {
			i, p.Lines = len(p.Lines), append(p.Lines, line)
		}
		if !slices.Contains(p.Lines[i].Points, at) {
			p.Lines[i].Points = append(p.Lines[i].Points, at)
		}
	}
	for i, point := range points {
		one, n, link := contestants()[who[i]], float64(point.Processes), rate.Bytes()/1e6
		var rates []float64
		busiest, changes := 0.0, 0
		for _, r := range point.Repetitions {
			rates = append(rates, r.Traffic.Share*link/(n-1))
			busiest, changes = max(busiest, r.Traffic.Busiest), changes+r.Traffic.LeaderChanges
		}
		got, most := bench.SpreadOf(rates), one.bound.of(n)*link
		t.Add(one.title(), point.Processes, fmt.Sprintf("%.2f", got.Median), fmt.Sprintf("%.2f", most),
			fmt.Sprintf("%.2f", got.Median/most), fmt.Sprintf("%.2f", busiest), changes)
		tone, at := who[i]+1, plot.Point{X: n, Y: got.Median, Low: got.Min, High: got.Max}
		add(plot.Line{Name: one.title(), Tone: tone}, at)
		add(plot.Line{Name: "bound: link × " + one.bound.name, Tone: tone, Dashed: true}, plot.At(n, most))
		if !slices.Contains(p.X.Ticks, n) {
			p.X.Ticks = append(p.X.Ticks, n)
		}
	}
	return t, p
}
