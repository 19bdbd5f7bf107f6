package tables

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"paxon/bench"
	"paxon/bench/internal/fulldisk"
	"paxon/bench/internal/journal"
	"paxon/bench/internal/local"
	"paxon/bench/rtt"
	"paxon/internal/text"
	"paxon/seasons/catalog"
)

// Config says what Run measures, and how.
type Config struct {
	Tables []string // Some names of tables.
	// Scale is the length of real links' round trips, as a share of the paper's.
	Scale float64
	// RoundTrips are those of the tables wan and regions. Without places each table has its own. Scale
	// applies to wan.
	RoundTrips rtt.Matrix
	// Variants are the compositions of these tables. None stands for the default and plain Paxos in wan, and
	// for all in regions. The table seasons adds them. Catalog has them. Nil is for those of Paxon.
	Variants []string
	Catalog  *catalog.Catalog
	// Resume and Unsaved are like those of bench.Config, for the table seasons.
	Resume  string
	Unsaved func(error)
	// SimulatedOnly leaves out of the table wan what real processes are measured for.
	SimulatedOnly bool
	// Times are those of a real loop, and of a load. Repeat is how often each is measured.
	Times  Times
	Repeat int
	// ExtendWarmUp is like that of bench.Config, for the tables byzantine, api and seasons.
	ExtendWarmUp bool
	// After is the least time for which a process stays isolated. Before that, the loops run for half as
	// long.
	After time.Duration
	// Dir is where temporary directories are made. "" means the system's default.
	Dir string
	// Etcd is the program that runs etcd. Without it the tables have no rows of etcd.
	Etcd string
	// Paxon is the program whose command "kv" is measured.
	Paxon string
	// Clients are the numbers of clients for the tables kv and engines. Keys is the number of keys, and Size
	// the bytes of a value.
	Clients    []int
	Keys, Size int
	// Workloads are those of YCSB that the table kv has, instead of writes and reads alone. Distribution is
	// one of Distributions, or "" for that of each workload.
	Workloads    []string
	Distribution string
	// Progress is called with the name of each measurement before it begins. It may be nil.
	Progress func(next string)
}

// names lists the tables.
func names() []string {
	return []string{
		"wan", "isolation", "kv", regionsTable, enginesTable, byzantineTable, MemoryTable, apiTable,
		SeasonsTable,
	}
}

// ByName returns the table of a name, or all for "all".
func ByName(name string) ([]string, error) {
	if name == "all" {
		return names(), nil
	}
	if !slices.Contains(names(), name) {
		return nil, fmt.Errorf("table %q: expected all or one of %s", name, strings.Join(names(), ", "))
	}
	return []string{name}, nil
}

// Bounds of the configuration.
const (
	maxClients = 10_000
	maxSize    = 1 << 20
	maxKeys    = 1_000_000_000
)

// Check returns an error if a setting is invalid.
func (c Config) Check() error {
	for _, n := range c.Clients {
		if n < 1 || n > maxClients {
			return fmt.Errorf("clients %d: expected 1 to %d", n, maxClients)
		}
	}
	switch {
	case !(c.Scale > 0 && c.Scale <= 1):
		return fmt.Errorf("scale %g: expected a number above 0, and up to 1 for the paper's round trips",
			c.Scale)
	case c.Times.Duration <= 0:
		return fmt.Errorf("duration %v: expected more than 0", c.Times.Duration)
	case c.Times.WarmUp < 0:
		return fmt.Errorf("warm-up %v: expected 0 or more", c.Times.WarmUp)
	case c.Repeat < 1:
		return fmt.Errorf("repeat %d: expected 1 or more", c.Repeat)
	case len(c.Clients) == 0:
		return errors.New("clients: none given, expected at least one number")
	case c.Keys < 1 || c.Keys > maxKeys:
		return fmt.Errorf("keys %d: expected 1 to %d", c.Keys, maxKeys)
	case c.Size < 1 || c.Size > maxSize:
		return fmt.Errorf("size %d: expected 1 to %d bytes", c.Size, maxSize)
	}
	for _, name := range []string{byzantineTable, MemoryTable, apiTable, SeasonsTable} {
		if c.Size < bench.MinSize && slices.Contains(c.Tables, name) {
			return fmt.Errorf("size %d: expected %d bytes or more for the table %s",
				c.Size, bench.MinSize, name)
		}
	}
	return c.checkWorkloads()
}

// Run measures the tables one after the other, and passes each to result when it is complete. The error
// is one of a cluster or a program, one of result, or the cause of ctx. For byzantine and seasons, the main
// function of the program must call bench.ServeChild if bench.IsChild returns true. For the tables memory and
// api, it must call bench.ServeChildWith with Systems instead.
func Run(ctx context.Context, c Config, result func(Result) error) (err error) {
	r := &runner{Config: c, host: bench.Survey(c.Dir)}
	if slices.Contains(c.Tables, "kv") {
		if _, err := r.rivals(); err != nil {
			return err // Now, rather than after the other tables.
		}
	}
	if c.Etcd != "" {
		if r.etcd, err = startProgram(ctx, c.Etcd); err != nil {
			return err
		}
		defer func() { err = errors.Join(err, r.etcd.close()) }()
	}
	for _, name := range c.Tables {
		var out Result
		switch name {
		case "wan":
			out, err = r.wan(ctx)
		case "isolation":
			out, err = r.isolation(ctx)
		case "kv":
			out, err = r.kv(ctx)
		case enginesTable:
			out, err = r.engines(ctx)
		case MemoryTable:
			out, err = r.memory(ctx, local.Measure)
		case byzantineTable:
			out, err = r.byzantine(ctx, bench.Measure)
		case SeasonsTable:
			out, err = r.resumedSeasons(ctx, bench.Measure)
		case apiTable:
			out, err = r.api(ctx, bench.Measure)
		case regionsTable:
			out, _, err = r.regions(ctx, r.surveys())
		}
		if ctx.Err() != nil {
			return errors.Join(context.Cause(ctx), err)
		}
		if err != nil {
			return fmt.Errorf("table %s: %w", name, fulldisk.ExplainFixed(err))
		}
		out.Host = cmp.Or(out.Host, bench.HostOf(c.Dir))
		if err := result(out); err != nil {
			return err
		}
	}
	return fulldisk.ExplainFixed(r.failed)
}

type runner struct {
	Config
	etcd   *program   // nil if there is none.
	host   bench.Host // Before the first table.
	failed error      // Of measurements after which their table went on.
}

func (r *runner) progress(next string) {
	if r.Progress != nil {
		r.Progress(next)
	}
}

// fill measures rows in turn, once in each round, and adds the values of each measurement to its row.
func (r *runner) fill(rows []Row, rounds int, measure func(row, round int) ([]float64, error)) error {
	for round := range rounds {
		for i, row := range rows {
			r.progress(row.Name)
			values, err := measure(i, round)
			if err != nil {
				return fmt.Errorf("%s: %w", row.Name, err)
			}
			row.add(values...)
		}
	}
	return nil
}

// in has something done in a new directory, which is removed.
func (r *runner) in(do func(dir string) error) (err error) {
	dir, err := os.MkdirTemp(r.Dir, "paxon-tables-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	return do(dir)
}

// measured names the machine, the commit and the times. Fsync says whether the table depends on the disk.
func (r *runner) measured(fsync bool) string {
	return fmt.Sprintf("%s; %s, %s each", r.host.Caption(fsync), text.Repetitions(r.Repeat),
		r.Times.Duration.Round(time.Millisecond))
}

// resumedSeasons measures what Config.Resume lacks of the table seasons. The caption has the busiest start.
func (r *runner) resumedSeasons(ctx context.Context, measure measurer) (Result, error) {
	saved, err := journal.Open(r.Resume, r.Unsaved, map[string]any{
		"bench": SeasonsTable, "build": r.host.Build, "computer": bench.HostOf(r.Dir).Caption(false),
		"times": r.Times, "repeat": r.Repeat, "size": r.Size, "variants": r.Variants,
	})
	if err != nil {
		return Result{}, err
	}
	defer saved.Close()
	type finished struct {
		Repetition bench.Repetition `json:"repetition"`
		Occupied   float64          `json:"occupiedShare"`
	}
	count, now := 0, r.host.Occupied
	defer func(here bench.Host) { r.host = here }(r.host)
	if r.host, err = recordedHost(saved, r.host); err != nil {
		return Result{}, err
	}
	r.host.Occupied = 0
	return r.seasons(ctx, func(ctx context.Context, c bench.Config, name string) (bench.Repetition, error) {
		count++
		f, err := journal.Once(saved, fmt.Sprint("measurement", count), func() (finished, error) {
			m, err := measure(ctx, c, name)
			return finished{m, now}, err
		})
		r.host.Occupied = max(r.host.Occupied, f.Occupied)
		return f.Repetition, err
	})
}

// recordedHost returns the host that has begun a journal. An earlier release has saved only its caption.
func recordedHost(saved *journal.File, here bench.Host) (bench.Host, error) {
	h, err := journal.Once(saved, "host", func() (bench.Host, error) { return here, nil })
	if _, foreign := errors.AsType[*journal.ForeignError](err); foreign {
		caption, _, _ := journal.Saved[string](saved, "computer") // Open has read it.
		form := regexp.MustCompile(`^(.*), (\d+) cores, (.*), commit (.*)$`)
		if m := form.FindStringSubmatch(caption); m != nil {
			h.CPU, h.FileSystem, h.Commit = m[1], m[3], m[4]
			h.Cores, err = strconv.Atoi(m[2])
		}
	}
	return h, err
}

// real says how something was measured here.
func (r *runner) real() []string {
	out := []string{r.measured(true)}
	if r.etcd == nil {
		out = append(out, "without etcd: --etcd names the program that go build -C bench/etcd -o FILE makes")
	}
	return out
}
