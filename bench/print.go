package bench

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"paxon/internal/grid"
)

// jsonLine is a point with all that is needed to understand it alone.
type jsonLine struct {
	Point
	Conditions Conditions `json:"conditions"`
}

// JSON writes the report for programs. Each point is a line, with its limits and all conditions.
func (r Report) JSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	for _, p := range r.Points {
		if err := encoder.Encode(jsonLine{p, r.Conditions}); err != nil {
			return err
		}
	}
	return nil
}

// Table writes the report for people. Settings that differ between the points are in the tables, the
// others below.
func (r Report) Table(w io.Writer) error {
	if r.faulty() {
		return r.faultTable(w)
	}
	varying, constant := r.dimensions()
	speed := newTable(len(varying), append(varying.names(),
		"messages/s", "MB/s", "p50", "p99", "p99.9", "max", "of the limit")...)
	costs := newTable(len(varying), append(varying.names(),
		"CPU s per million", "allocations each", "forces each", "wire bytes each",
		"peak memory", "of the largest process")...)
	changes := 0
	for _, p := range r.Points {
		speed.Add(append(varying.row(p.Setting),
			rate(p.PerSecond), rate(p.MBPerSecond), span(p.P50), span(p.P99), span(p.P999),
			span(p.Max), p.ofLimit())...)
		forces, wireBytes := plain(p.Forces, 1), plain(p.WireBytes, 1)
		if p.System != "" {
			forces, wireBytes = "", "" // Only Paxon counts them.
		}
		costs.Add(append(varying.row(p.Setting),
			plain(p.CPU, 1), plain(p.Allocations, 1e-6), forces, wireBytes,
			memory(p.PeakMemory), memory(p.PeakLargest))...)
		for _, repetition := range p.Repetitions {
			if repetition.LeaderChanged {
				changes++
			}
		}
	}
	_, err := fmt.Fprintf(w, "%s\n%s%s%s%s\n%s\n%s%s%s"+
		"every process delivered each message once, in one order\n",
		speed.String(), r.trafficTable(), r.ratiosTable(), r.crashTable(), costs.String(), r.limitsTable(),
		r.Conditions.text(constant), note(changes), r.warnings())
	return err
}

// ofLimit is how close a point comes to what the machine allows.
func (p Point) ofLimit() string {
	share := fmt.Sprintf("%.1f %%", 100*p.BandwidthShare)
	if p.LatencyRatio != nil {
		return fmt.Sprintf("%.2f × least, %s", *p.LatencyRatio, share)
	}
	return share
}

// limitsTable shows what the machine allows.
func (r Report) limitsTable() string {
	t := newTable(1, "limit of the machine", "median (min to max)")
	sizes, logs := map[int]bool{}, map[int]bool{}
	for _, p := range r.Points {
		if l, size := p.Limits, byteSize(p.Size); !sizes[p.Size] {
			sizes[p.Size] = true
			t.Add("forced write of "+size, span(l.ForcedWrite))
			t.Add("loopback TCP round trip of "+size, span(l.RoundTrip))
		}
	}
	t.Add("forced write of "+byteSize(page), span(r.Points[0].Limits.ForcedPage))
	for _, p := range r.Points {
		if b := p.Bandwidths; !logs[b.Logs] {
			logs[b.Logs] = true
			t.Add(
				fmt.Sprintf("forced writes of %s, each of %d logs", byteSize(ForcedBlock), b.Logs),
				megabytes(b.ForcedEach),
			)
		}
	}
	b := r.Points[0].Bandwidths
	t.Add("the same, one log", megabytes(b.ForcedOne))
	t.Add("loopback TCP, one connection", megabytes(b.Loopback))
	t.Add("memory copy", megabytes(b.Copy))
	t.Add("CRC32C", megabytes(b.CRC32C))
	t.Add("XXH3", megabytes(b.XXH3))
	return t.String()
}

// newTable makes a table whose first columns are to the left.
func newTable(left int, header ...string) *grid.Table {
	t := grid.Verbatim(header...)
	for i := left; i < len(header); i++ {
		t.Right(i)
	}
	return t
}

// note warns of repetitions that had more than one leader.
func note(changes int) string {
	if changes == 0 {
		return ""
	}
	return fmt.Sprintf("The leader changed in %d repetitions: the machine may be busy otherwise.\n",
		changes)
}

// places says which machines ran the processes, if they were others than this one.
func (c Conditions) places() string {
	if c.Others == nil || len(c.Machines) == 0 {
		return ""
	}
	return fmt.Sprintf("the processes and the load ran on %s; the limits are those of this machine\n",
		strings.Join(slices.Sorted(maps.Keys(c.Machines)), ", "))
}

// text is the conditions in a few lines, with the dimensions that all points share.
func (c Conditions) text(constant dimensions) string {
	var all []string
	for _, d := range constant {
		all = append(all, d.name+" "+d.value)
	}
	if delays := c.delays(); delays != "" {
		all = append(all, delays)
	}
	return fmt.Sprintf("median (min to max) of %d repetitions of %v, each after a warm-up of %v\n"+
		"all points: %s\n%s, %d cores, %s, kernel %s, file system %s on %s, %s, commit %s\n"+
		"load average before the run %.2f, %.1f %% of the processor time stolen by other machines\n%s",
		c.Repeat, duration(c.Duration), duration(c.WarmUp), strings.Join(all, ", "),
		c.CPU, c.Cores, c.System, c.Kernel, c.FileSystem, c.Disk, c.Go, c.Commit,
		c.LoadAverage, 100*c.Steal, c.places())
}

func duration(seconds float64) time.Duration {
	return time.Duration(seconds * float64(time.Second)).Round(time.Microsecond)
}
