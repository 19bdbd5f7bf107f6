// Command beside measures examples/etcd beside etcd's server, for the table in that example's README:
//
//	go run -C bench/etcd -buildvcs=true ./beside
//
// Both run as three processes of this program, so they are compiled alike. The tests of this package compare
// their answers.
package main

import (
	"context"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"regexp"
	"slices"
	"syscall"
	"text/tabwriter"
	"time"

	"paxon/bench"
)

// options are the flags.
type options struct {
	rounds        int
	time          time.Duration
	only          *regexp.Regexp
	dir, profiles string
}

func main() {
	if system := os.Getenv(systemVariable); system != "" {
		os.Exit(member(system))
	}
	o := options{only: regexp.MustCompile("")}
	flag.IntVar(&o.rounds, "rounds", 3, "how often each system is started and measured")
	flag.DurationVar(&o.time, "time", 1200*time.Millisecond, "how long one load is measured")
	flag.TextVar(o.only, "only", o.only, "a regular `expression` for the names of the loads")
	flag.StringVar(&o.dir, "dir", "", "the `directory` for the data, by default the temporary one")
	flag.StringVar(&o.profiles, "profiles", "", "a `directory` for a CPU profile of each process")
	flag.Parse()
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := o.run(ctx, os.Stdout)
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "beside:", err)
		os.Exit(1)
	}
}

// figure is one number of one round.
type figure struct {
	name  string
	value float64
}

func (o options) run(ctx context.Context, out io.Writer) error {
	chosen := slices.DeleteFunc(loads(), func(l load) bool { return !o.only.MatchString(l.name) })
	if o.rounds < 1 || o.time <= 0 || len(chosen) == 0 {
		return fmt.Errorf("%d rounds of %d loads for %v: expected more than 0 of each: see --help",
			o.rounds, len(chosen), o.time)
	}
	if _, err := fmt.Fprintf(out, "%s\n\n", bench.Survey(o.dir).Caption(true)); err != nil {
		return err
	}
	rounds := map[string][][]figure{}
	for range o.rounds {
		for _, system := range []string{etcd, paxon} {
			figures, err := o.round(ctx, system, chosen)
			if err != nil {
				return fmt.Errorf("%s: %w", system, err)
			}
			rounds[system] = append(rounds[system], figures)
		}
	}
	return table(out, rounds[etcd], rounds[paxon])
}

// round measures a new cluster.
func (o options) round(ctx context.Context, system string, chosen []load) (all []figure, err error) {
	c, err := start(ctx, system, o)
	if err != nil {
		return nil, err
	}
	defer c.stop()
	for _, l := range chosen {
		figures, err := l.run(ctx, c, o.time)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", l.name, err)
		}
		for _, f := range figures {
			all = append(all, figure{l.name + ": " + f.name, f.value})
		}
	}
	return all, nil
}

// table prints the median of the rounds, and their range, as Markdown.
func table(out io.Writer, etcd, paxon [][]figure) error {
	text := []byte("| \t| etcd \t| Paxon \t| Paxon ÷ etcd \t|\n| --- \t| --- \t| --- \t| --- \t|\n")
	for i, f := range etcd[0] {
		theirs, theirCell := summary(etcd, i)
		ours, ourCell := summary(paxon, i)
		text = fmt.Appendf(text, "| %s \t| %s \t| %s \t| %.2f \t|\n",
			f.name, theirCell, ourCell, ours/theirs)
	}
	w := tabwriter.NewWriter(out, 0, 0, 0, ' ', 0)
	if _, err := w.Write(text); err != nil {
		return err
	}
	return w.Flush()
}

func summary(rounds [][]figure, i int) (median float64, cell string) {
	var all []float64
	for _, figures := range rounds {
		all = append(all, figures[i].value)
	}
	slices.Sort(all)
	median, digits := all[len(all)/2], 0
	if median < 10 {
		digits = 2
	}
	return median, fmt.Sprintf("%.*f (%.*f to %.*f)", digits, median, digits, all[0], digits, all[len(all)-1])
}
