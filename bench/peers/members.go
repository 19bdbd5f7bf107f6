package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"paxon/bench"
	"paxon/internal/ports"
)

// editable is a cluster whose members change. It begins with the members 1 to 3.
type editable interface {
	// start starts a process. One above 3 waits until it is added.
	start(id int) error
	// stop stops a process.
	stop(id int) error
	// watch adds the process watcher, which counts for no quorum.
	watch(ctx context.Context) error
	// write writes at the watcher, and returns once that has applied it.
	write(ctx context.Context, payload []byte) error
	// change returns once the members and the leader are those of a step.
	change(ctx context.Context, s editStep) error
}

// The processes of the measurement. The watcher stays while all members are replaced.
const (
	watcher       = members + 1
	lastProcess   = 10
	editTime      = 5 * time.Minute // Ends a measurement that hangs.
	editSuspicion = time.Second
)

// editStep is one change. Leader is the leader afterwards; it is 0 if the leader stays.
type editStep struct {
	name        string
	add, remove []int
	leader      int
}

func editSteps() []editStep {
	return []editStep{
		{name: "add two", add: []int{5, 6}},
		{name: "replace a follower", add: []int{7}, remove: []int{2}},
		{name: "move the leader", leader: 3},
		{name: "remove the leader and a follower", remove: []int{1, 3}, leader: 5},
		{name: "move all", add: []int{8, 9, 10}, remove: []int{5, 6, 7}, leader: 8},
	}
}

// editSystem opens a cluster. The addresses are by id − 1.
type editSystem struct {
	name string
	open func(dir string, addresses []string) editable
}

func editSystems() []editSystem {
	return []editSystem{{"paxon", newPaxonEdits}, {"etcd", newEtcdEdits}, {"dragonboat", newDragonboatEdits}}
}

// editPlan is the flags of the command members.
type editPlan struct {
	before time.Duration
	repeat int
	dir    string
}

func newMembersCommand() *cobra.Command {
	var p editPlan
	c := &cobra.Command{
		Use:   "members",
		Short: "Measure how long writes wait while the members change",
		Long: `Write 1,000 messages a second at a process that stays, while members are added, replaced and
removed. Print a Markdown table with the longest time without an acknowledgement during each change,
for Paxon, etcd/raft and dragonboat.

Exit status: 0 if every measurement succeeded, whether its target is met or not; 1 if one failed; 2 for
a mistake in the command line; 130 if interrupted.`,
		Example: "  go run . members\n  go run . members --before 1m --repeat 1",
		Args:    noArguments,
		RunE: func(c *cobra.Command, _ []string) error {
			if p.before <= 0 || p.repeat < 1 {
				return &usageError{
					fmt.Errorf("--before %v and --repeat %d: expected both above 0", p.before, p.repeat),
				}
			}
			return p.run(c.Context(), c.OutOrStdout(), c.ErrOrStderr())
		},
	}
	f := c.Flags()
	f.DurationVar(&p.before, "before", 3*time.Second, "how long the load runs before each change")
	f.IntVar(&p.repeat, "repeat", 3, "how often each system is measured")
	f.StringVarP(&p.dir, "dir", "d", "",
		"where to make the directories of the members (default that of the system)")
	return c
}

func (p editPlan) run(ctx context.Context, out, notes io.Writer) error {
	systems, steps, host := editSystems(), editSteps(), bench.Survey(p.dir)
	show, finish := bar(notes, p.repeat*len(systems))
	rounds := map[string][][]stall{} // By system, round and step.
	for i := range p.repeat * len(systems) {
		s := systems[i%len(systems)]
		show(i, s.name)
		stalls, err := p.measure(ctx, s)
		if err != nil {
			finish()
			return fmt.Errorf("%s: %w", s.name, err)
		}
		rounds[s.name] = append(rounds[s.name], stalls)
	}
	finish()
	var table strings.Builder
	table.WriteString("| change | system | p99 before | longest gap before | longest gap | over p99 | " +
		"takes | writes lost | wanted |\n|" + strings.Repeat(" --- |", 9) + "\n")
	for i, step := range steps {
		for _, s := range systems {
			table.WriteString(editRow(step, s.name, rounds[s.name], i))
		}
	}
	_, err := io.WriteString(out, host.Caption(true)+"\n\n"+table.String())
	return err
}

// editRow has the medians of one step.
func editRow(step editStep, system string, rounds [][]stall, i int) string {
	median := func(of func(s stall) float64) float64 {
		var values []float64
		for _, round := range rounds {
			values = append(values, of(round[i]))
		}
		return bench.SpreadOf(values).Median
	}
	ms := func(of func(s stall) time.Duration) float64 {
		return median(func(s stall) float64 { return of(s).Seconds() * 1000 })
	}
	gap := ms(func(s stall) time.Duration { return s.gap })
	ratio := median(func(s stall) float64 { return float64(s.gap) / float64(s.p99) })
	wanted, met := "≤ 3 × p99", ratio <= 3
	if step.leader != 0 {
		wanted, met = "≤ 100 ms", gap <= 100
	}
	if wanted += map[bool]string{true: ": met", false: ": **missed**"}[met]; system != "paxon" {
		wanted = ""
	}
	return fmt.Sprintf("| %s | %s | %.1f ms | %.1f ms | %.1f ms | %.1f | %.0f ms | %.0f | %s |\n",
		step.name, system, ms(func(s stall) time.Duration { return s.p99 }),
		ms(func(s stall) time.Duration { return s.calmGap }),
		gap, ratio, ms(func(s stall) time.Duration { return s.takes }),
		median(func(s stall) float64 { return float64(s.lost) }), wanted)
}

// measure takes one cluster through all steps.
func (p editPlan) measure(ctx context.Context, s editSystem) (stalls []stall, err error) {
	dir, err := os.MkdirTemp(p.dir, "paxon-members-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	addresses, err := ports.Free(lastProcess)
	if err != nil {
		return nil, err
	}
	c := &running{editable: s.open(dir, addresses)}
	defer func() { err = errors.Join(err, c.stopAll(slices.Clone(c.ids))) }()
	ctx, cancel := context.WithTimeout(ctx, editTime+time.Duration(len(editSteps()))*p.before)
	defer cancel()
	if err := c.startAll([]int{1, 2, 3, watcher}); err != nil {
		return nil, err
	}
	if err := c.watch(ctx); err != nil {
		return nil, err
	}
	for _, step := range editSteps() {
		if err := c.startAll(step.add); err != nil {
			return nil, err
		}
		stalled, err := measureStall(ctx, c, step, p.before)
		if err = errors.Join(err, c.stopAll(step.remove)); err != nil {
			return nil, fmt.Errorf("%s: %w", step.name, err)
		}
		stalls = append(stalls, stalled)
	}
	return stalls, nil
}

// running is a cluster with the ids of its running processes.
type running struct {
	editable
	ids []int
}

func (c *running) startAll(ids []int) error {
	for _, id := range ids {
		if err := c.start(id); err != nil {
			return err
		}
		c.ids = append(c.ids, id)
	}
	return nil
}

func (c *running) stopAll(ids []int) (err error) {
	for _, id := range ids {
		err = errors.Join(err, c.stop(id))
	}
	c.ids = slices.DeleteFunc(c.ids, func(id int) bool { return slices.Contains(ids, id) })
	return err
}

func dirOf(dir string, id int) string { return filepath.Join(dir, fmt.Sprint(id)) }
