package clientcmd

import (
	"cmp"
	"fmt"
	"strings"
	"text/tabwriter"
	"time"

	"paxon/internal/text"
)

// none fills a cell whose value is not known.
const none = "-"

// text is the format text: a line about the cluster, a table of its processes, and the problems.
func (v *overview) text() string {
	var b strings.Builder
	var problems []string
	if len(v.Processes) > 0 {
		fmt.Fprintf(&b, "%s\n\n", v.headline())
		table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
		figures := "NEXT\tLAG\tPENDING"
		if v.registers {
			figures = "REGISTERS"
		}
		_, _ = fmt.Fprintf(table, "PROCESS\tROLE\tSTATE\t%s\tLOG\tUPTIME\tVERSION\n", figures)
		for _, r := range v.Processes {
			_, _ = fmt.Fprintln(table, strings.Join(r.cells(v.registers), "\t"))
			if r.Problem != "" {
				problems = append(problems, fmt.Sprintf("%v: %s", r.Process, r.Problem))
			}
		}
		_ = table.Flush() // A strings.Builder does not fail.
		if c := v.LastChange; c != nil {
			fmt.Fprintf(&b, "\n%v led until %s ago: %s\n", c.Former,
				age(time.Duration(c.Age*float64(time.Second))), because(c.Cause))
		}
	}
	b.WriteString(v.secretsText() + v.settingsText())
	if problems = append(problems, v.Problems...); len(problems) > 0 {
		fmt.Fprintf(&b, "\n%s\n", strings.Join(problems, "\n"))
	}
	b.WriteString(v.differencesText())
	if v.Byzantine != nil {
		for _, a := range v.Byzantine.Accusations {
			b.WriteString("\n" + a.text())
		}
	}
	return text.Printable(b.String())
}

// because puts the cause of a change of leader into words.
func because(cause string) string {
	return cmp.Or(map[string]string{
		"resigned":     "it resigned",
		"disconnected": "its connection ended",
		"silent":       "it was silent while requests waited",
		"timeout":      "its heartbeats timed out",
		"unfit":        "it was not fit to lead any more",
		"outranked":    "another process came before it",
	}[cause], cause)
}

func (v *overview) headline() string {
	parts := []string{fmt.Sprintf("Cluster %s (%s)", v.Cluster, v.Variant)}
	if v.Epoch > 0 {
		parts = append(parts, fmt.Sprint("epoch ", v.Epoch))
	}
	if len(v.Target) > 0 {
		parts = append(parts, fmt.Sprint("changing to ", v.Target))
	}
	if v.Byzantine != nil {
		parts = append(parts, fmt.Sprint("view ", uint64(v.Byzantine.View)))
	}
	switch {
	case v.Leader != 0:
		parts = append(parts, fmt.Sprint("leader ", v.Leader))
	case !v.registers:
		parts = append(parts, "no leader")
	}
	if len(v.Differences) > 0 || v.split {
		parts = append(parts, "ORDERS DIFFER")
	}
	if v.Serves {
		return strings.Join(parts, ", ") + ": serving"
	}
	return strings.Join(parts, ", ") + ": NOT SERVING"
}

func (r *row) cells(registers bool) []string {
	next, lag, pending, copies, log, uptime := none, none, none, none, none, none
	if r.Next > 0 {
		next, lag = fmt.Sprint(uint64(r.Next)), fmt.Sprint(uint64(r.Lag))
	}
	if s := r.own; s != nil {
		pending, log = fmt.Sprint(s.Pending), size(s.Storage.Bytes)
		uptime = age(time.Duration(s.Uptime * float64(time.Second)))
		if s.Registers != nil {
			copies = fmt.Sprint(s.Registers.Copies)
		}
	}
	cells := []string{r.Process.String(), r.Role, r.State, next, lag, pending}
	if registers {
		cells = append(cells[:3], copies)
	}
	return append(cells, log, uptime, cmp.Or(r.Version, none))
}

// size writes bytes with a binary prefix.
func size(bytes int64) string {
	value, units := float64(bytes)/1024, []string{"KiB", "MiB", "GiB", "TiB"}
	for ; value >= 1024 && len(units) > 1; units = units[1:] {
		value /= 1024
	}
	return fmt.Sprintf("%.1f %s", value, units[0])
}

// age writes a duration in its two largest units.
func age(d time.Duration) string {
	const day = 24 * time.Hour
	switch {
	case d >= day:
		return fmt.Sprintf("%dd%dh", d/day, d%day/time.Hour)
	case d >= time.Hour:
		return fmt.Sprintf("%dh%dm", d/time.Hour, d%time.Hour/time.Minute)
	}
	return d.Truncate(time.Second).String()
}
