package machines

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"time"

	"github.com/HdrHistogram/hdrhistogram-go"
	"golang.org/x/sync/errgroup"

	"paxon/bench"
	"paxon/internal/tooling/output"
	"paxon/internal/wait"
)

// cluster is three members of one system, as their parent sees them.
type cluster struct {
	bench.Driven
	trial
	leader   int           // At the beginning.
	running  []int         // The members that are not killed.
	loads    int           // How many were started.
	patience time.Duration // For each request, beyond that of package bench.
}

func everybody() []int { return []int{0, 1, 2} }

func without(member int) []int { return slices.Delete(everybody(), member, member+1) }

// config is that of the peers' table, with fsync.
func (p Plan) config(system string, outstanding int) bench.Config {
	return bench.Config{
		Settings: []bench.Setting{{
			System: system, Processes: members, Fsync: true, Size: commandBytes, Outstanding: outstanding,
		}},
		Duration: p.Duration, WarmUp: p.WarmUp, Repeat: 1, Dir: p.Dir, Profiles: p.Profiles,
		Prepare: p.Prepare,
	}
}

// drive calls use with a new cluster that has a leader.
func (t trial) drive(ctx context.Context, use func(*cluster) error) error {
	return bench.Drive(ctx, t.config(prefix+t.system, 1), func(d bench.Driven) error {
		leader, err := d.Leader(ctx)
		if err != nil {
			return err
		}
		return use(&cluster{Driven: d, trial: t, leader: leader, running: everybody()})
	})
}

// ask asks some members at once.
func (c *cluster) ask(ctx context.Context, r request, some ...int) (answers [members]period, err error) {
	group, ctx := errgroup.WithContext(ctx)
	for _, m := range some {
		group.Go(func() error { return c.Call(ctx, m, string(r.Do), c.patience, r, &answers[m]) })
	}
	err = group.Wait()
	return answers, err
}

func (c *cluster) kill(member int) {
	c.Kill(member)
	c.running = without(member)
}

// start starts a load, and begins a period after its warm-up.
func (c *cluster) start(ctx context.Context, w work) error {
	w.Number = c.loads
	c.loads++
	if _, err := c.ask(ctx, request{Do: doStart, Work: w}, c.running...); err != nil {
		return err
	}
	_, err := c.after(ctx, c.WarmUp, doCut, "")
	return err
}

// measure runs a load for one period.
func (c *cluster) measure(ctx context.Context, w work, d time.Duration, point string) (total, error) {
	if err := c.start(ctx, w); err != nil {
		return total{}, err
	}
	return c.after(ctx, d, doStop, point)
}

// total has the figures of all members in a period.
type total struct {
	each          [members]period
	reads, writes float64 // A second.
	latency       *hdrhistogram.Histogram
	checked       int  // Calls that Porcupine has seen.
	lost          bool // A change of leader has held up callers.
}

// millis returns a percentile of the latencies.
func (t total) millis(percent float64) float64 { return 1e3 * bench.Quantile(t.latency, percent) }

// after waits, and ends the period by doCut or doStop. Its profiles are kept if the point has a name.
func (c *cluster) after(ctx context.Context, d time.Duration, do step, point string) (t total, err error) {
	if err := wait.For(ctx, d); err != nil {
		return t, err
	}
	if t.each, err = c.ask(ctx, request{Do: do, Profile: c.Profiles != ""}, c.running...); err != nil {
		return t, err
	}
	t.latency = bench.NewHistogram()
	var history []operation
	for _, m := range c.running {
		p := t.each[m]
		t.reads += float64(p.Reads) / p.Elapsed.Seconds()
		t.writes += float64(p.Writes) / p.Elapsed.Seconds()
		history, t.lost = append(history, p.History...), t.lost || p.Lost > 0
		if err := bench.UnpackHistogram(t.latency, p.Latency); err != nil {
			return t, err
		}
		if point != "" && p.Profile != nil {
			path := filepath.Join(c.Profiles, fmt.Sprintf("%s-p%d.pprof", c.name(point), m+1))
			if err := output.WriteBytes(path, output.Private, p.Profile); err != nil {
				return t, err
			}
		}
	}
	t.checked = len(history)
	return t, check(history)
}
