package tables

import (
	"fmt"
	"slices"
	"strings"

	"paxon/bench/internal/keys"
)

// workload is one of YCSB's core workloads: the shares of its operations, in percent. The rest are reads.
type workload struct {
	update, insert, modify int // Modify is a read and then an update.
	distribution           string
}

// The distributions of requests over records.
const (
	Zipfian = keys.Zipfian
	Uniform = keys.Uniform
	Latest  = keys.Latest
)

// Distributions lists the distributions.
func Distributions() []string { return []string{Zipfian, Uniform, Latest} }

// Workloads lists the workloads. Workload e is not among them: it scans keys in their order, which the
// store and Redis do not keep.
func Workloads() []string { return []string{"a", "b", "c", "d", "f"} }

func workloadOf(name string) workload {
	return map[string]workload{
		"a": {update: 50, distribution: Zipfian},
		"b": {update: 5, distribution: Zipfian},
		"c": {distribution: Zipfian},
		"d": {insert: 5, distribution: Latest},
		"f": {modify: 50, distribution: Zipfian},
	}[name]
}

// title says what a workload does.
func (w workload) title() string {
	what := []string{fmt.Sprintf("%d %% reads", 100-w.update-w.insert-w.modify)}
	for _, o := range []struct {
		share int
		name  string
	}{{w.update, "updates"}, {w.insert, "inserts"}, {w.modify, "read-modify-writes"}} {
		if o.share > 0 {
			what = append(what, fmt.Sprintf("%d %% %s", o.share, o.name))
		}
	}
	return strings.Join(what, ", ")
}

// checkWorkloads returns an error if a workload cannot be measured.
func (c Config) checkWorkloads() error {
	for _, name := range c.Workloads {
		if name == "e" {
			return fmt.Errorf("workload e: expected %s; e scans keys in their order, which the store and "+
				"Redis do not keep", strings.Join(Workloads(), ", "))
		}
		if !slices.Contains(Workloads(), name) {
			return fmt.Errorf("workload %q: expected some of %s", name, strings.Join(Workloads(), ", "))
		}
	}
	switch {
	case c.Distribution != "" && !slices.Contains(Distributions(), c.Distribution):
		return fmt.Errorf("distribution %q: expected %s", c.Distribution, strings.Join(Distributions(), ", "))
	case c.Distribution != "" && len(c.Workloads) == 0:
		return fmt.Errorf("distribution %s: expected a workload with it", c.Distribution)
	case len(c.Workloads) > 0 && c.Size < stampSize:
		return fmt.Errorf("size %d: expected %d bytes or more for a workload, which marks its records",
			c.Size, stampSize)
	}
	return nil
}
