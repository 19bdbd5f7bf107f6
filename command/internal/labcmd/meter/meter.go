package meter

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"time"
)

const (
	// Interval is the time between two looks.
	Interval = 20 * time.Millisecond
	// longest is the most that one look adds. The rest of a longer interval was a pause of the observer.
	longest = 5 * Interval
	// Long is the own time after which a build, the judge of a Go part or a hidden test hangs.
	Long = 5 * time.Minute
)

// Meter observes some processes and their descendants. Its time begins with the first look.
type Meter struct {
	Own  time.Duration
	last usage
}

// usage is the state of processes at one moment.
type usage struct {
	at        time.Time
	processor time.Duration
	memory    uint64
	awake     bool // A thread runs, or waits for a processor or a disk.
}

// Look brings the own time up to date, and returns the resident memory in bytes.
func (m *Meter) Look(pids ...int) (memory uint64) {
	now := usage{at: time.Now()}
	for _, pid := range pids {
		now.add(strconv.Itoa(pid))
	}
	m.advance(now)
	return now.memory
}

func (m *Meter) advance(now usage) {
	passed := min(now.at.Sub(m.last.at), longest)
	if now.awake {
		passed = min(passed, max(0, now.processor-m.last.processor))
	}
	if !m.last.at.IsZero() {
		m.Own += passed
	}
	m.last = now
}

func (u *usage) add(pid string) {
	const tick = 10 * time.Millisecond // Linux counts in it on all architectures.
	dir := "/proc/" + pid
	u.processor += tick * time.Duration(sum(stat(dir, 14, 17)))
	u.memory += sum(stat(dir, 24, 24)) * uint64(os.Getpagesize())
	threads, _ := os.ReadDir(dir + "/task") // The process may have ended.
	for _, thread := range threads {
		path := dir + "/task/" + thread.Name()
		u.awake = u.awake || strings.ContainsAny(fmt.Sprint(stat(path, 3, 3)), "RD")
		children, _ := os.ReadFile(path + "/children")
		for child := range strings.FieldsSeq(string(children)) {
			u.add(child)
		}
	}
}

// stat has some fields of the file stat, by their numbers in proc_pid_stat(5). The second may have spaces.
func stat(dir string, first, last int) []string {
	line, _ := os.ReadFile(dir + "/stat")
	fields := strings.Fields(string(line[bytes.LastIndexByte(line, ')')+1:]))
	return fields[min(first-3, len(fields)):min(last-2, len(fields))]
}

func sum(fields []string) (total uint64) {
	for _, field := range fields {
		n, _ := strconv.ParseUint(field, 10, 64)
		total += n
	}
	return total
}

// Watch cancels a started command once it has taken so much of its own time. The result ends the watch, and
// says whether the command has hung.
func Watch(c *exec.Cmd, patience time.Duration) (stop func() (hung bool)) {
	stopped, hung := make(chan struct{}), make(chan bool, 1)
	go func() {
		defer close(hung)
		var m Meter
		for ticks := time.Tick(Interval); m.Own < patience; m.Look(c.Process.Pid) {
			select {
			case <-stopped:
				return
			case <-ticks:
			}
		}
		_ = c.Cancel() // It may have ended.
		hung <- true
	}()
	return func() bool {
		close(stopped)
		return <-hung
	}
}

// Run runs a command under a Watch.
func Run(c *exec.Cmd, patience time.Duration) (hung bool, err error) {
	if err := c.Start(); err != nil {
		return false, err
	}
	stop := Watch(c, patience)
	if err = c.Wait(); errors.Is(err, exec.ErrWaitDelay) { // It has succeeded, and only its output was late.
		err = nil
	}
	return stop(), err
}
