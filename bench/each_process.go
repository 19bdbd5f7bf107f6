package bench

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"paxon/process"
)

// ProcessCosts is the part that one process has in the costs of a Repetition, in the same units. The time of
// a broadcaster includes its load, unless that has a process of its own. What a system does not count is 0.
type ProcessCosts struct {
	Process     process.ID `json:"process"`
	CPU         float64    `json:"cpuSecondsPerMillion"`
	PacketsSent float64    `json:"packetsSentPerMessage,omitempty"`
	BytesSent   float64    `json:"bytesSentPerMessage,omitempty"`
	Forces      float64    `json:"forcesPerMessage,omitempty"`
}

// costsOfEach divides what each process has used by the number of messages.
func costsOfEach(used map[process.ID]usage, messages float64, fsync bool) (all []ProcessCosts) {
	for _, p := range slices.Sorted(maps.Keys(used)) {
		u := used[p]
		c := ProcessCosts{
			Process: p, CPU: u.CPU.Seconds() / messages * 1e6,
			PacketsSent: float64(u.Packets) / messages, BytesSent: float64(u.WireBytes) / messages,
		}
		if fsync {
			c.Forces = float64(u.Forces) / messages
		}
		all = append(all, c)
	}
	return all
}

// eachProcess is the costs of the processes, if the repetition has them.
func (r Repetition) eachProcess() []ProcessCosts {
	if r.Detail == nil {
		return nil
	}
	return r.EachProcess
}

// busiest is the process that has used the most processor time. The repetition must have eachProcess.
func (r Repetition) busiest() ProcessCosts {
	return slices.MaxFunc(r.EachProcess, func(a, b ProcessCosts) int { return cmp.Compare(a.CPU, b.CPU) })
}

// busiestTable shows the busiest process of each point. It is empty if no point has the costs of each.
func (r Report) busiestTable(width int) string {
	t := r.table("busiest process", "CPU s per million", "packets sent each", "bytes sent each",
		"forces each")
	lacks := func(r Repetition) bool { return len(r.eachProcess()) == 0 }
	for _, p := range r.Points {
		if len(p.Repetitions) > 0 && !slices.ContainsFunc(p.Repetitions, lacks) {
			t.add(p.Setting, p.busiestCells()...)
		}
	}
	return t.text("", width)
}

// busiestCells names the processes that were the busiest of a repetition, and gives their costs.
func (p Point) busiestCells() []any {
	var names []string
	for _, r := range p.Repetitions {
		names = appendNew(names, r.busiest().Process.String())
	}
	cell := func(counted bool, of func(r Repetition) float64) string {
		if !counted {
			return ""
		}
		return plain(spreadBy(p.Repetitions, of), 1)
	}
	return []any{
		strings.Join(names, " or "),
		cell(true, func(r Repetition) float64 { return r.busiest().CPU }),
		cell(p.System == "", func(r Repetition) float64 { return r.busiest().PacketsSent }),
		cell(p.metered(), func(r Repetition) float64 { return r.busiest().BytesSent }),
		cell(p.metered(), func(r Repetition) float64 { return r.busiest().Forces }),
	}
}

// saveEachProcess writes processes.csv, with a row for each process of each repetition, if there are any.
func (r Report) saveEachProcess(dir string) error {
	rows := [][]string{{
		"point", "repetition", "process", "CPU s per million", "packets sent each", "bytes sent each",
		"forces each",
	}}
	cell := func(counted bool, value float64) string {
		if !counted {
			return ""
		}
		return fmt.Sprintf("%.10g", value)
	}
	for _, p := range r.Points {
		for i, repetition := range p.Repetitions {
			for _, c := range repetition.eachProcess() {
				rows = append(rows, []string{
					r.settingName(p.Setting), strconv.Itoa(i + 1), c.Process.String(), cell(true, c.CPU),
					cell(p.System == "", c.PacketsSent), cell(p.metered(), c.BytesSent),
					cell(p.metered(), c.Forces),
				})
			}
		}
	}
	return saveRows(dir, "processes.csv", rows)
}
