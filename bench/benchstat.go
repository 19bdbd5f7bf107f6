package bench

import (
	"cmp"
	"fmt"
	"io"
	"runtime"
	"strings"
)

// Benchstat writes the report in the text format of Go benchmarks, with a line for each repetition. An
// operation is a message. benchstat can compare two such reports, but only if their settings are equal.
// So the commit and other conditions that may differ are in lines that it skips.
func (r Report) Benchstat(w io.Writer) error {
	c := r.Conditions
	lines := []string{
		"goos: " + runtime.GOOS, "goarch: " + runtime.GOARCH, "pkg: paxon/bench", "cpu: " + c.CPU,
		fmt.Sprintf("# commit %s, %s, kernel %s, file system %s", c.Commit, c.Go, c.Kernel, c.FileSystem),
		fmt.Sprintf("# %v measured after a warm-up of %v", duration(c.Duration), duration(c.WarmUp)),
		"Unit msgs/s better=higher", "Unit MB/s better=higher",
	}
	for _, unit := range []string{
		"p50-ns", "p99-ns", "p99.9-ns", "max-ns", "cpu-ns/op", "peak-B", "forces/op", "wire-B/op",
	} {
		lines = append(lines, "Unit "+unit+" better=lower")
	}
	for _, p := range r.Points {
		name := p.benchmark(c.Cores)
		for _, repetition := range p.Repetitions {
			values := repetition.values(p.metered())
			lines = append(lines, fmt.Sprintf("%s %d%s", name, repetition.Messages, values))
		}
	}
	_, err := io.WriteString(w, strings.Join(lines, "\n")+"\n")
	return err
}

// benchmark returns the name of a setting as a Go benchmark.
func (s Setting) benchmark(cores int) string {
	who := cmp.Or(s.System, s.Variant)
	if s.Storage == TunedStorage {
		who += "/storage=tuned"
	}
	if s.Fault != "" {
		who += "/fault=" + string(s.Fault)
	}
	if s.Bandwidth > 0 {
		who += fmt.Sprint("/bandwidth=", s.Bandwidth)
	}
	if s.TLS {
		who += "/tls=on"
	}
	at := strings.NewReplacer(" ", "_", thenAt, ">").Replace(string(s.At)) // These would split the name.
	return fmt.Sprintf("BenchmarkBroadcast/processes=%d/variant=%s/fsync=%s/inprocess=%s/window=%d/"+
		"batch=%d/at=%s/size=%d/%s-%d", s.Processes, who, onOff(s.Fsync), onOff(s.InProcess),
		s.Window, s.Batch, at, s.Size, s.Load()+s.Mix.words("/"), cores)
}

// values returns the figures of a line, each after a tab and with its unit. Only a metered system has fsyncs
// and wire bytes.
func (r Repetition) values(metered bool) string {
	const ns = 1e9
	var b strings.Builder
	add := func(value float64, unit string) { fmt.Fprintf(&b, "\t%.6g %s", value, unit) }
	add(ns/r.PerSecond, "ns/op")
	add(r.PerSecond, "msgs/s")
	add(r.MBPerSecond, "MB/s")
	add(r.P50*ns, "p50-ns")
	add(r.P99*ns, "p99-ns")
	add(r.P999*ns, "p99.9-ns")
	add(r.Max*ns, "max-ns")
	add(r.CPU*1e3, "cpu-ns/op") // A second for a million is a microsecond for one.
	add(r.Allocations*1e-6, "allocs/op")
	add(float64(r.PeakMemory), "peak-B")
	if metered {
		add(r.Forces, "forces/op")
		add(r.WireBytes, "wire-B/op")
	}
	return b.String()
}
