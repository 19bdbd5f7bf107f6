package clustercmd

import (
	"encoding/json"
	"fmt"
	"io"
	"time"

	"paxon/client"
	"paxon/cmd/paxon/cluster"
	"paxon/command/internal/clientcmd"
	"paxon/internal/tooling/grid"
	"paxon/internal/tooling/terminal"
	"paxon/process"
	"paxon/seasons"
)

// printTable prints what came of a run for people.
func printTable(w io.Writer, variant seasons.Variant, liars []process.ID, r cluster.Report) error {
	t := grid.New("process", "delivered", "sha-256", "messages/s", "p50", "p99", "restarts")
	for _, m := range r.Members {
		restarts := fmt.Sprint(m.Restarts)
		if m.Crashed {
			restarts = "left dead"
		}
		t.Add(
			m.Process, m.Delivered, m.SHA256, fmt.Sprintf("%.0f", m.PerSecond),
			m.P50.Round(10*time.Microsecond), m.P99.Round(10*time.Microsecond), restarts,
		)
	}
	checked := "process"
	for _, id := range liars {
		checked = "correct process"
		t.Add(id, "", "lies, and is not checked", "", "", "", "")
	}
	if variant.Roles != nil {
		checked = "learner"
	}
	elapsed := r.Elapsed.Round(time.Millisecond)
	counts := fmt.Sprintf("%d lines, %d bytes, %s, %v:", r.Lines, r.Bytes, variant.Name, elapsed)
	verdict := fmt.Sprintf("every %s that is up delivered each line once, in one order", checked)
	between := " "
	if terminal.Width(w) > 0 {
		between = "\n"
	}
	_, err := fmt.Fprintf(w, "%s\n%s\nsequences: %s\n", t.For(w), counts+between+verdict, files(r))
	for _, e := range r.Evidence {
		if err == nil {
			_, err = io.WriteString(w, "\n"+clientcmd.Proof(e))
		}
	}
	return err
}

func files(r cluster.Report) string {
	if len(r.Members) == 1 {
		return r.Members[0].File
	}
	return r.Members[0].File + " to " + r.Members[len(r.Members)-1].File
}

// Report is the result of --json. Times are in seconds.
type Report struct {
	Variant   string   `json:"variant"`
	Lines     uint64   `json:"lines"`
	Bytes     int64    `json:"bytes"`
	Seconds   float64  `json:"seconds"`
	Processes []Member `json:"processes"`
	// Liars are the processes that were told to lie. Evidence is verified.
	Liars    []process.ID      `json:"liars,omitempty"`
	Evidence []client.Evidence `json:"evidence,omitempty"`
}

// Member is what one process has delivered.
type Member struct {
	Process   uint32  `json:"process"`
	Crashed   bool    `json:"crashed"`
	Restarts  int     `json:"restarts"`
	Delivered uint64  `json:"delivered"`
	SHA256    string  `json:"sha256"`
	File      string  `json:"file"`
	PerSecond float64 `json:"messagesPerSecond"`
	P50       float64 `json:"latencyP50Seconds"`
	P99       float64 `json:"latencyP99Seconds"`
}

// printJSON prints what came of a run for programs.
func printJSON(w io.Writer, variant string, liars []process.ID, r cluster.Report) error {
	result := Report{
		Variant: variant, Lines: r.Lines, Bytes: r.Bytes, Seconds: r.Elapsed.Seconds(),
		Liars: liars, Evidence: r.Evidence,
	}
	for _, m := range r.Members {
		result.Processes = append(result.Processes, Member{
			Process: uint32(m.Process), Crashed: m.Crashed, Restarts: m.Restarts,
			Delivered: m.Delivered, SHA256: m.SHA256, File: m.File, PerSecond: m.PerSecond,
			P50: m.P50.Seconds(), P99: m.P99.Seconds(),
		})
	}
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(result)
}
