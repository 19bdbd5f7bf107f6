package simcmd

import (
	"fmt"
	"io"
	"runtime"
	"slices"
	"time"

	"paxon/command/internal/simulate"
	"paxon/internal/tooling/grid"
	"paxon/sim"
)

// printKind prints what runs of one kind have shown.
func printKind(w io.Writer, h Hunted) error {
	what := fmt.Sprintf("%d events", h.Steps)
	if h.Part == sim.OfBroadcast {
		what = fmt.Sprintf("%d messages in %d instances delivered, %s", h.Delivered, h.Batches, what)
	}
	size := fmt.Sprintf("%d processes", h.Processes)
	if h.Part == sim.OfCASPaxos { // Each run draws their number, and may add some.
		size = fmt.Sprintf("up to %d acceptors at the start", h.Processes)
	}
	cores := float64(runtime.GOMAXPROCS(0))
	runs, received := h.PerSecond(h.Runs), h.PerSecond(h.Received)
	_, err := fmt.Fprintf(w, "%d runs of %s with %s: %s, %v\n"+
		"speed on %.0f cores: %.0f runs/s, %.0f messages/s between processes (per core: %.0f and %.0f)\n",
		h.Runs, h.what(), size, what, h.Time.Round(time.Millisecond),
		cores, runs, received, runs/cores, received/cores)
	return err
}

// PrintTable prints a row for the runs of each kind, and their sum.
func PrintTable(w io.Writer, all []Hunted, finished bool) error {
	t := grid.New(
		"variant", "part", "runs", "violations", "events", "broadcasts\ndelivered",
		"runs/s", "messages\nreceived/s", "runs/s\nper core",
	)
	t.Keys(2)
	cores := float64(runtime.GOMAXPROCS(0))
	row := func(variant, part string, r simulate.Report, violations int, delivered any) []any {
		return []any{
			variant, part, r.Runs, violations, r.Steps, delivered,
			rounded(r.PerSecond(r.Runs)), rounded(r.PerSecond(r.Received)),
			rounded(r.PerSecond(r.Runs) / cores),
		}
	}
	var sum simulate.Report
	fallen := 0
	for _, h := range all {
		violations := 0
		if h.Violation != nil {
			violations = 1
			fallen++
		}
		var delivered any = "-"
		if h.Part == sim.OfBroadcast {
			delivered = h.Delivered
		}
		name := h.Variant.Name
		if h.Processes != all[0].Processes {
			name += fmt.Sprintf(" (%d processes)", h.Processes)
		}
		t.Add(row(name, string(h.Part), h.Report, violations, delivered)...)
		sum.Runs += h.Runs
		sum.Steps += h.Steps
		sum.Received += h.Received
		sum.Delivered += h.Delivered
		sum.Time += h.Time
	}
	summed := "all"
	if !finished {
		summed = "so far"
	}
	t.Footer(row(summed, "", sum, fallen, sum.Delivered)...)
	_, err := fmt.Fprintf(w, "%s\n%d processes, %v on %.0f cores; runs end at the first violation\n",
		t.For(w), all[0].Processes, sum.Time.Round(time.Millisecond), cores)
	return err
}

// rounded leaves out the fraction.
func rounded(v float64) string { return fmt.Sprintf("%.0f", v) }

// printCoverage prints how often each mark was made, in runs of each part.
func printCoverage(w io.Writer, all []Hunted) error {
	var parts []sim.Part
	sums := map[sim.Part]*sim.Marks{}
	must := map[sim.Mark]bool{}
	for _, h := range all {
		if sums[h.Part] == nil {
			parts = append(parts, h.Part)
			sums[h.Part] = &sim.Marks{}
		}
		sums[h.Part].Add(&h.Marks)
		for _, mark := range sim.Sometimes(h.Variant, h.Part) {
			must[mark] = true
		}
	}
	header := []string{"seen", "must"}
	for _, part := range parts {
		header = append(header, string(part))
	}
	t := grid.New(header...)
	for _, mark := range (&sim.Marks{}).All() {
		row := []any{mark, ""}
		if must[mark] {
			row[1] = "yes"
		}
		for _, part := range parts {
			row = append(row, sums[part][mark])
		}
		t.Add(row...)
	}
	addMarks(t, all, func(h *Hunted) ([]sim.MachineMark, counter[sim.MachineMark]) {
		return h.machineMarks(), &h.Machine
	})
	addMarks(t, all, func(h *Hunted) ([]sim.EditMark, counter[sim.EditMark]) {
		return h.EditMarks, &h.Edits
	})
	addMarks(t, all, func(h *Hunted) ([]sim.LieMark, counter[sim.LieMark]) {
		return h.LieMarks, &h.Lies
	})
	addMarks(t, all, func(h *Hunted) ([]sim.MemoryMark, counter[sim.MemoryMark]) {
		return sim.SometimesInMemory(h.Variant, h.Part), &h.Memory
	})
	addMarks(t, all, func(h *Hunted) ([]sim.FailoverMark, counter[sim.FailoverMark]) {
		return h.FailoverMarks, &h.Failover
	})
	_, err := fmt.Fprintln(w, t.For(w))
	return err
}

// counter counts marks of one type.
type counter[M any] interface{ Count(mark M) uint64 }

// addMarks adds the marks of one type that some runs must make. They belong to the first column.
func addMarks[M ~uint8](t *grid.Table, all []Hunted, of func(h *Hunted) (must []M, made counter[M])) {
	var marks []M
	for i := range all {
		must, _ := of(&all[i])
		marks = append(marks, must...)
	}
	slices.Sort(marks)
	for _, mark := range slices.Compact(marks) {
		var sum uint64
		for i := range all {
			_, made := of(&all[i])
			sum += made.Count(mark)
		}
		t.Add(mark, "yes", sum)
	}
}
