package machines

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"time"

	"paxon/bench"
)

// Plan describes a run. Its errors name the flags of the command.
type Plan struct {
	Rows                []string // Some of Rows.
	Peers               []Peer   // One at least.
	Duration, WarmUp    time.Duration
	Repeat, ImageRepeat int
	ImageGB             float64
	Prepare             bool   // That of bench.Config.
	Dir                 string // For the members, by default that of the system.
	Profiles            string // A directory for CPU profiles, or empty.
	// Progress is called for each row, with the number of its steps.
	Progress func(all int) (show func(done int, next string), finish func())
}

// row is one table. In each round, each of its systems is measured in each of its parts.
type row struct {
	name    string
	rounds  int
	parts   []int
	systems []string
	measure func(ctx context.Context, t trial, part int) error
	table   func(figures) string
}

func (p Plan) rows() []row {
	return []row{p.reads(), p.lease(), p.single(), p.submit(), p.killed(), p.image()}
}

// Rows returns the names of all rows.
func Rows() (names []string) {
	for _, r := range (Plan{}).rows() {
		names = append(names, r.name)
	}
	return names
}

// stores returns the names of the systems with linearizable reads, ours first.
func (p Plan) stores() []string {
	names := []string{ours}
	for _, peer := range p.Peers {
		names = append(names, peer.Name)
	}
	return names
}

// Check reports the first setting that cannot be used.
func (p Plan) Check() error {
	unknown := func(name string) bool { return !slices.Contains(Rows(), name) }
	switch {
	case len(p.Rows) == 0 || slices.ContainsFunc(p.Rows, unknown):
		return fmt.Errorf("--rows %q: expected some of %v", strings.Join(p.Rows, ","), Rows())
	case p.Duration <= 0:
		return fmt.Errorf("--duration %v: expected more than 0", p.Duration)
	case p.WarmUp < 0:
		return fmt.Errorf("--warm-up %v: expected 0 or more", p.WarmUp)
	case p.Repeat < 1:
		return fmt.Errorf("--repeat %d: expected at least 1", p.Repeat)
	case p.ImageRepeat < 1:
		return fmt.Errorf("--image-repeat %d: expected at least 1", p.ImageRepeat)
	case !(p.ImageGB >= 0.001 && p.ImageGB <= 1000):
		return fmt.Errorf("--image-gb %v: expected 0.001 to 1000", p.ImageGB)
	}
	return nil
}

// Run measures the rows of a checked plan, and prints each when it is complete. A row that fails is left
// out, and the others are still measured.
func (p Plan) Run(ctx context.Context, w io.Writer) (failed error) {
	if p.Profiles != "" {
		if err := os.MkdirAll(p.Profiles, 0o700); err != nil {
			return err
		}
	}
	h := bench.Survey(p.Dir)
	if _, err := fmt.Fprintf(w, "%s; %s. Three processes with fsync.\n"+
		"`--duration %v --warm-up %v --repeat %d --image-repeat %d`. Cells have the median and the range.\n",
		h.Caption(true), h.Go, p.Duration, p.WarmUp, p.Repeat, p.ImageRepeat); err != nil {
		return err
	}
	for _, r := range p.rows() {
		if !slices.Contains(p.Rows, r.name) {
			continue
		}
		found, err := p.goRound(ctx, r)
		if err == nil {
			_, err = io.WriteString(w, r.table(found))
		}
		failed = errors.Join(failed, err)
		if ctx.Err() != nil {
			break
		}
	}
	return failed
}

// goRound measures a row. The systems take turns, and each round begins with another one.
func (p Plan) goRound(ctx context.Context, r row) (figures, error) {
	show, finish := p.Progress(r.rounds * len(r.parts) * len(r.systems))
	defer finish()
	found, done := figures{}, 0
	for round := range r.rounds {
		for _, part := range r.parts {
			for i := range r.systems {
				t := trial{p, r.name, r.systems[(round+i)%len(r.systems)], round + 1, found}
				show(done, t.row+", "+t.system)
				if err := r.measure(ctx, t, part); err != nil {
					return nil, fmt.Errorf("%s, %s, round %d: %w", t.row, t.system, t.round, err)
				}
				done++
			}
		}
	}
	return found, nil
}

// trial is the turn of one system in one round.
type trial struct {
	Plan
	row, system string
	round       int
	found       figures
}

// name begins the names of the profiles of a point.
func (t trial) name(point string) string {
	return fmt.Sprintf("%s-%s-%s-round%d", t.row, t.system, point, t.round)
}

// note keeps a figure of this round.
func (t trial) note(point any, name string, value float64) {
	f := figure{t.system, point, name}
	t.found[f] = append(t.found[f], value)
}
