package bench

import (
	"io/fs"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// Quiet says whether other programs have used the machine during a run.
type Quiet struct {
	// LoadAverage is the number of threads that wanted a processor in the minute before the run.
	LoadAverage float64 `json:"loadAverageBefore"`
	// Steal is the share of processor time in which the hypervisor ran other machines, during the run.
	Steal float64 `json:"stealShare"`
}

// firstNumber returns the number before the first space of a text, 0 if there is none.
func firstNumber(text string) float64 {
	first, _, _ := strings.Cut(text, " ")
	n, err := strconv.ParseFloat(first, 64)
	if err != nil {
		return 0
	}
	return n
}

// journalOf says whether a file system has a journal, given the files of /sys.
func journalOf(sys fs.FS, m mount) string {
	if m.kind == "xfs" {
		return "on"
	}
	device, err := fs.ReadLink(sys, "dev/block/"+m.device)
	if err != nil {
		return unknown
	}
	task, err := fs.ReadFile(sys, "fs/ext4/"+filepath.Base(device)+"/journal_task")
	if err != nil {
		return unknown
	}
	return onOff(strings.TrimSpace(string(task)) != "<none>")
}

// diskOf describes the disk of a device such as "254:0", by what Linux tells of it.
func diskOf(device string) string {
	path, err := filepath.EvalSymlinks("/sys/dev/block/" + device)
	if device == "" || err != nil {
		return unknown
	}
	if _, err := os.Stat(filepath.Join(path, "partition")); err == nil {
		path = filepath.Dir(path)
	}
	parts := []string{filepath.Base(path)}
	if model := read(filepath.Join(path, "device", "model")); model != "" {
		parts = append(parts, model)
	}
	if cache := read(filepath.Join(path, "queue", "write_cache")); cache != "" {
		parts = append(parts, cache+" cache")
	}
	return strings.Join(parts, ", ")
}
