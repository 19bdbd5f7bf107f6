package bench

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"math"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"github.com/zeebo/xxh3"

	"paxon/bench/internal/gauge"
)

// Host describes the machine and the program that measure. A value that cannot be found is "unknown".
type Host struct {
	CPU        string `json:"cpu"`
	Cores      int    `json:"cores"`
	System     string `json:"system"`
	Kernel     string `json:"kernel"`
	FileSystem string `json:"fileSystem"` // The type of the one that the directory is on.
	Mount      string `json:"mountOptions"`
	Disk       string `json:"disk"`
	Governor   string `json:"governor"` // Of the processor's frequency.
	Go         string `json:"go"`
	Commit     string `json:"commit"` // With "+changes" if the source was not as committed.
	// PeersCommit is that of the program with the other systems, if the run has some.
	PeersCommit string `json:"peersCommit,omitempty"`
	// Journal is "on" or "off". With a journal, an fsync of a file that grows writes to a second place.
	Journal string `json:"journal"`
	// Build is a hash of the program. Occupied is the share of the processors that was in use just before
	// the run. Only Survey finds them.
	Build    string  `json:"build,omitempty"`
	Occupied float64 `json:"occupiedShare,omitempty"`
}

// Conditions apply to all points of a run.
type Conditions struct {
	Host
	WarmUp   float64 `json:"warmUpSeconds"`
	Duration float64 `json:"durationSeconds"`
	Repeat   int     `json:"repetitions"`
	Messages int64   `json:"messagesAsked,omitempty"` // Instead of Duration.
	Busy     int     `json:"busyPrograms,omitempty"`
	// Flags are the further settings of the run that change a result, in words.
	Flags string `json:"flags,omitempty"`
	// Suspicion is Config.Suspicion as it was used. It is 0 if each system had its own.
	Suspicion float64 `json:"suspicionSeconds,omitempty"`
	// Missing is how many repetitions have no result, because they failed or the run ended early.
	Missing int `json:"missingRepetitions,omitempty"`
	Quiet
	*Others
}

// Others are what a run has measured beside Paxon and this machine.
type Others struct {
	Systems []SystemInfo `json:"systems,omitempty"`
	// Machines are those that ran the processes, by name, if they were others than this one.
	Machines map[string]Host `json:"machines,omitempty"`
	// RoundTrips are those between the processes, in milliseconds, if links had delays.
	RoundTrips [][]float64 `json:"roundTripsMilliseconds,omitempty"`
}

// delays is the range of the round trips in words, and nothing without delays.
func (c Conditions) delays() string {
	least, most := c.roundTrips()
	if math.IsInf(least, 1) {
		return ""
	}
	return fmt.Sprintf("round trips %g to %g ms", least, most)
}

// roundTrips returns the shortest and the longest round trip in milliseconds. Without delays they are
// infinite and 0.
func (c Conditions) roundTrips() (least, most float64) {
	least = math.Inf(1)
	if c.Others == nil {
		return least, 0
	}
	for i, row := range c.RoundTrips {
		for _, ms := range row[:i] {
			least, most = min(least, ms), max(most, ms)
		}
	}
	return least, most
}

// text describes a machine in a line.
func (h Host) text() string {
	text := fmt.Sprintf("%s, %d cores, %s, kernel %s, file system %s on %s, journal %s, %s, commit %s", h.CPU,
		h.Cores, h.System, h.Kernel, h.FileSystem, h.Disk, cmp.Or(h.Journal, unknown), h.Go, h.Commit)
	if h.PeersCommit != "" && h.PeersCommit != h.Commit {
		text += ", other systems at commit " + h.PeersCommit
	}
	return text
}

// Caption names the machine and the commit for a table or a picture. It warns of a busy machine.
// With fsync, it also warns of storage in memory.
func (h Host) Caption(fsync bool) string {
	revision := strings.TrimSuffix(h.Commit, "+changes")
	text := fmt.Sprintf("%s, %d cores, %s, commit %.12s%s", h.CPU, h.Cores, h.FileSystem, revision,
		h.Commit[len(revision):])
	return strings.Join(append([]string{text}, h.warnings(fsync)...), "; ")
}

// sameBuild compares hashes only where the commit does not tell the source.
func (h Host) sameBuild(other Host) bool {
	vague := h.Commit == unknown || strings.HasSuffix(h.Commit, "+changes")
	return h.Commit == other.Commit && (!vague || h.Build == other.Build)
}

// occupied is the highest Occupied of the machines.
func (c Conditions) occupied() float64 {
	for _, name := range c.hosts() {
		c.Occupied = max(c.Occupied, c.Machines[name].Occupied)
	}
	return c.Occupied
}

// hosts names the other machines of the run, in order.
func (c Conditions) hosts() []string {
	if c.Others == nil {
		return nil
	}
	return slices.Sorted(maps.Keys(c.Machines))
}

const unknown = "unknown"

// conditionsOf finds the conditions of a run.
func conditionsOf(c Config) Conditions {
	return Conditions{
		Host:   Survey(c.Dir),
		WarmUp: c.WarmUp.Seconds(), Duration: c.Duration.Seconds(), Repeat: c.Repeat, Busy: c.Busy,
		Messages: c.Messages, LoadAverage: firstNumber(read("/proc/loadavg")),
		Flags: c.flags(), Suspicion: c.Suspicion.Seconds(),
	}
}

func (c Config) flags() string {
	var all []string
	if c.Client {
		all = append(all, "load in a client")
	}
	if c.LoadFrom.Name != "" {
		all = append(all, "load from "+c.LoadFrom.Name)
	} else if c.Client && c.RoundTrip != nil {
		all = append(all, fmt.Sprint("load from place ", c.LoadPlace+1))
	}
	if c.Kill != nil {
		all = append(all, fmt.Sprintf("kill %s@%.0f%%", c.Kill.Who, 100*c.Kill.After))
	}
	if c.Profiles != "" {
		all = append(all, "CPU profiles on")
	}
	return strings.Join(all, ", ")
}

// Survey is HostOf with Build and Occupied. It watches the processors for 100 ms, so call it before a run.
// The load average would also count a run that has just ended.
func Survey(dir string) Host {
	h := HostOf(dir)
	before := gauge.ReadProcessors()
	time.Sleep(100 * time.Millisecond)
	h.Occupied = gauge.ReadProcessors().OccupiedSince(before)
	h.Build = unknown
	path, _ := os.Executable() // Open fails without it.
	if program, err := os.Open(path); err == nil {
		hash := xxh3.New()
		if _, err := io.Copy(hash, program); cmp.Or(err, program.Close()) == nil {
			h.Build = fmt.Sprintf("%016x", hash.Sum64())
		}
	}
	return h
}

// HostOf describes the machine and this program, with the file system of a directory. The directory "" is the
// temporary one.
func HostOf(dir string) Host {
	out := Host{
		CPU: cpuModel(read("/proc/cpuinfo")), Cores: runtime.NumCPU(),
		System: runtime.GOOS + "/" + runtime.GOARCH, Go: runtime.Version(),
		Kernel:     cmp.Or(read("/proc/sys/kernel/osrelease"), unknown),
		Governor:   cmp.Or(read("/sys/devices/system/cpu/cpu0/cpufreq/scaling_governor"), unknown),
		FileSystem: unknown, Mount: unknown, Disk: unknown, Commit: unknown, Journal: unknown,
	}
	if dir, err := filepath.Abs(cmp.Or(dir, os.TempDir())); err == nil {
		if dir, err = filepath.EvalSymlinks(dir); err == nil {
			m := mountOf(read("/proc/self/mountinfo"), dir)
			out.FileSystem, out.Mount, out.Disk = m.kind, m.options, diskOf(m.device)
			out.Journal = journalOf(os.DirFS("/sys"), m)
		}
	}
	if info, ok := debug.ReadBuildInfo(); ok {
		out.Commit = commit(info.Settings)
	}
	return out
}

// read returns a file of the system without the space around it, or nothing if it does not exist.
func read(path string) string {
	text, _ := os.ReadFile(path)
	return strings.TrimSpace(string(text))
}

// cpuModel finds the name of the first processor in the text of /proc/cpuinfo.
func cpuModel(cpuinfo string) string {
	for line := range strings.Lines(cpuinfo) {
		key, value, _ := strings.Cut(line, ":")
		if strings.TrimSpace(key) == "model name" {
			return strings.TrimSpace(value)
		}
	}
	return unknown
}

// mount is how a file system is mounted.
type mount struct{ kind, options, device string }

// mountOf returns the mount of an absolute path, from the text of /proc/self/mountinfo. It is that of the
// longest mount point above the path. If several are equal, the last one counts.
func mountOf(mountinfo, path string) mount {
	found, longest := mount{kind: unknown, options: unknown}, 0
	for line := range strings.Lines(mountinfo) {
		before, source, ok := strings.Cut(line, " - ")
		fields, kind := strings.Fields(before), strings.Fields(source)
		if !ok || len(fields) < 6 || len(kind) == 0 {
			continue
		}
		point := strings.TrimSuffix(strings.ReplaceAll(fields[4], `\040`, " "), "/") + "/"
		if strings.HasPrefix(path+"/", point) && len(point) >= longest {
			found, longest = mount{kind[0], fields[5], fields[2]}, len(point)
		}
	}
	return found
}

// commit returns the commit from which the program was built.
func commit(settings []debug.BuildSetting) string {
	revision, changes := unknown, ""
	for _, s := range settings {
		switch {
		case s.Key == "vcs.revision":
			revision = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			changes = "+changes"
		}
	}
	return revision + changes
}
