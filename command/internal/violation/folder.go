package violation

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"paxon/sim"
	"paxon/sim/shrink"
	"paxon/sim/tell"
)

// The names of the files.
const (
	readmeFile   = "README.txt"
	scheduleFile = "schedule.json"
	testFile     = "schedule_test.go"
	minimalTrace = "minimal.ndjson"
	minimalImage = "minimal.svg"
	runTrace     = "run.ndjson"
)

// Bounds of minimising: so many runs, but not more events than that.
const (
	mostPlays  = 3000
	mostEvents = 40_000_000
	leastPlays = 50
)

// usualPatience is Case.Patience if that is 0. Minimising takes a few seconds unless the runs are slow.
const usualPatience = time.Minute

// mostPlain is how many interventions a plain violation may take. With more of them it explains less than
// the one that was found.
const mostPlain = 12

// Case is a run in which a property does not hold.
type Case struct {
	Run  sim.Config
	Seed uint64
	// Broken says what is broken in the composition on purpose, if anything is.
	Broken string
	// Command is the one that does the run again.
	Command string
	// Program is what the program is called that has commands to play a schedule, "" for paxon.
	Program string
	// Progress hears of each run that is done to find a shorter one, and of how many at most, and
	// says whether to go on. It may be nil.
	Progress func(p shrink.Progress, most int) (more bool)
	// Patience is the time of the wall clock after which minimising stops, with the shortest schedule so far.
	// 0 is for a minute.
	Patience time.Duration
}

// ErrSound says that there is nothing to leave, because no property falls in the run.
var ErrSound = errors.New("nothing is violated in the run: expected a violation")

// ExistsError says that there is something of the folder's name.
type ExistsError struct{ Dir string }

func (e *ExistsError) Error() string {
	return fmt.Sprintf("%s exists: expected a name for a folder that does not", e.Dir)
}

// Free is a name for the folder of a case that nothing has yet: violation-VARIANT-SEED, with a
// number if that is taken.
func (c Case) Free() string {
	return FreeFor(fmt.Sprintf("%s-%d", c.Run.Variant.Name, c.Seed))
}

// FreeFor is a name that nothing has yet for the folder of what is named.
func FreeFor(what string) string {
	name := "violation-" + strings.ReplaceAll(what, "/", "-")
	dir := name
	for n := 2; Missing(dir) != nil; n++ {
		dir = name + "-" + strconv.Itoa(n)
	}
	return dir
}

// Missing gives an *ExistsError if there is something of a name.
func Missing(dir string) error {
	if _, err := os.Lstat(dir); !errors.Is(err, os.ErrNotExist) {
		return &ExistsError{dir}
	}
	return nil
}

// Leave makes the folder. It says what of the run is enough. The error is ErrSound, an
// *ExistsError, or one of writing, after which there is no folder.
func (c Case) Leave(dir string) (report shrink.Report, err error) {
	err = leave(dir, func(partial string) (err error) {
		report, err = c.fill(partial)
		return err
	})
	return report, err
}

// leave makes a folder that is there only when it is filled.
func leave(dir string, fill func(partial string) error) error {
	if err := Missing(dir); err != nil {
		return err
	}
	partial, err := os.MkdirTemp(filepath.Dir(dir), filepath.Base(dir)+".partial-")
	if err != nil {
		return fmt.Errorf("leave the violation: %w", err)
	}
	if err = fill(partial); err == nil {
		err = errors.Join(os.Chmod(partial, 0o755), os.Rename(partial, dir))
	}
	if err != nil {
		return fmt.Errorf("leave the violation: %w", errors.Join(err, os.RemoveAll(partial)))
	}
	return nil
}

// fill writes the files of the folder.
func (c Case) fill(dir string) (shrink.Report, error) {
	s, result := sim.Record(c.Run, c.Seed)
	if result.Violation == nil {
		return shrink.Report{}, ErrSound
	}
	report := story{Case: c, Violation: result.Violation}
	err := traced(filepath.Join(dir, runTrace), func(t *sim.Trace) { sim.Run(c.Run, c.Seed, t) })
	if err != nil {
		return shrink.Report{}, err
	}
	most := int(min(mostPlays, max(leastPlays, mostEvents/max(1, result.Steps))))
	end := time.Now().Add(cmp.Or(c.Patience, usualPatience))
	done, stopped := false, false
	progress := func(p shrink.Progress) bool {
		stopped = c.Progress != nil && !c.Progress(p, most) || !time.Now().Before(end)
		return !stopped
	}
	for _, plain := range c.plainer(s, result.Violation) {
		report.Schedule, report.Report, report.sound = plain.MinimalPlain(c.Run.Variant, most, progress)
		gained := stopped && report.Report.After < len(s.Interventions) // No other schedule will get shorter.
		done = report.sound == nil && (report.Report.After <= mostPlain || gained)
		if done {
			report.other = !result.Violation.Plain()
			break
		}
	}
	if !done {
		// A schedule that does not show the violation of the run is kept as it is, and the README says so.
		report.Schedule, report.Report, report.sound = s.Minimal(c.Run.Variant, most, progress)
	}
	if err := c.write(dir, &report); err != nil {
		return report.Report, err
	}
	text := report.text()
	return report.Report, os.WriteFile(filepath.Join(dir, readmeFile), []byte(text), 0o644)
}

// write writes the schedule and what comes of it.
func (c Case) write(dir string, r *story) error {
	var schedule strings.Builder
	if err := r.Schedule.Write(&schedule); err != nil {
		return err
	}
	err := os.WriteFile(filepath.Join(dir, scheduleFile), []byte(schedule.String()), 0o644)
	if err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(dir, testFile), []byte(r.test()), 0o644); err != nil {
		return err
	}
	trace := filepath.Join(dir, minimalTrace)
	play := func(t *sim.Trace) { r.last = r.Schedule.Play(c.Run.Variant, t).Last }
	if err := traced(trace, play); err != nil {
		return err
	}
	events, err := readTrace(trace)
	if err != nil {
		return err
	}
	r.why = tell.Why(events).Text
	title := fmt.Sprintf("%s: %s", r.Schedule.Variant, r.Schedule.Property)
	to := r.Schedule.Duration + enough
	if r.last != nil && r.last.At > to {
		seen, _, _ := strings.Cut(r.Schedule.Detail, "; ") // Advice is too long for a title.
		title += ": " + tell.Pretty(seen)                  // The violation is beyond the picture.
	}
	r.images, err = pictures(dir, events, title, to)
	return err
}

func readTrace(name string) (all []sim.TraceEvent, err error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	for e, err := range sim.ReadTrace(file, name) {
		if err != nil {
			return nil, err
		}
		all = append(all, e)
	}
	return all, nil
}

// traced writes the trace of a run.
func traced(name string, run func(t *sim.Trace)) (err error) {
	file, err := os.Create(name)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, file.Close()) }()
	out := bufio.NewWriter(file)
	trace := sim.NewTrace(out)
	run(trace)
	return errors.Join(trace.Err(), out.Flush())
}

// enough is for how long after the faults a run is drawn: nothing new happens in one that waits
// for what never comes.
const enough = 50 * time.Millisecond
