package gauge

import (
	"os"
	"slices"
	"strconv"
	"strings"
)

// Processors says how the machine has spent its processor time so far. It is the text of /proc/stat.
type Processors string

// The columns of /proc/stat. Those after steal count guests, whose time is a part of the user time.
const user, nice, system, steal = 1, 2, 3, 8

// ReadProcessors returns the times up to now. A system without /proc/stat has none, and its shares are 0.
func ReadProcessors() Processors {
	stat, _ := os.ReadFile("/proc/stat")
	return Processors(stat)
}

// StolenSince returns the share of the time in which the hypervisor ran other machines.
func (p Processors) StolenSince(before Processors) float64 { return p.shareSince(before, steal) }

// OccupiedSince returns the share of the time that programs took.
func (p Processors) OccupiedSince(before Processors) float64 {
	return p.shareSince(before, user, nice, system)
}

func (p Processors) shareSince(before Processors, columns ...int) float64 {
	partBefore, totalBefore := before.times(columns)
	part, total := p.times(columns)
	if total <= totalBefore {
		return 0
	}
	return float64(part-partBefore) / float64(total-totalBefore)
}

// times returns the time in some columns, and the whole time.
func (p Processors) times(columns []int) (part, total uint64) {
	line, _, _ := strings.Cut(string(p), "\n")
	fields := strings.Fields(line)
	for i := user; i <= steal && i < len(fields); i++ {
		n, err := strconv.ParseUint(fields[i], 10, 64)
		if err != nil {
			return 0, 0
		}
		total += n
		if slices.Contains(columns, i) {
			part += n
		}
	}
	return part, total
}
