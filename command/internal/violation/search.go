package violation

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"paxon/explore/setting"
	"paxon/internal/killboard/flawed"
	"paxon/sim"
	"paxon/sim/tell"
)

// choicesFile is the schedule of a search.
const choicesFile = "schedule.txt"

// Search is a search that has found a violation.
type Search struct {
	Schedule  setting.Schedule
	Violation *sim.Violation
	// Program is that of a Case.
	Program string
}

// Leave makes the folder: like that of a run, but with choices in place of interventions. There is nothing
// to minimise: no violation comes after fewer choices. The error is an *ExistsError, or one of writing,
// after which there is no folder.
func (s Search) Leave(dir string) error { return leave(dir, s.fill) }

func (s Search) fill(dir string) error {
	var text bytes.Buffer
	if err := s.Schedule.Write(&text); err != nil {
		return err
	}
	var failure error
	trace := filepath.Join(dir, minimalTrace)
	err := traced(trace, func(t *sim.Trace) { _, failure = s.Schedule.Replay(t) })
	if err != nil || failure != nil {
		return fmt.Errorf("make the choices again: %w", errors.Join(err, failure))
	}
	events, err := readTrace(trace)
	if err != nil {
		return err
	}
	images, err := pictures(dir, events, s.Schedule.Setting.Variant+": "+s.Violation.Property, 0)
	if err != nil {
		return err
	}
	for name, text := range map[string]string{
		choicesFile: strings.Replace(text.String(), "paxon explore", s.finder().name()+" explore", 1),
		testFile:    s.test(), readmeFile: s.readme(tell.Why(events).Text, images),
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			return err
		}
	}
	return nil
}

func (s Search) finder() finder { return finder{s.Program, s.Schedule.Setting.Variant} }

func (s Search) readme(why string, images []string) string {
	var b strings.Builder
	choices := s.Schedule.Choices
	fmt.Fprintf(&b, "%s does not hold.\n\n    %s\n\n", s.Violation.Property, tell.Pretty(s.Violation.Detail))
	calls(&b, s.Violation)
	if why != "" {
		fmt.Fprintf(&b, "%s\n\n", wrapped(why))
	}
	fmt.Fprintf(&b, "Variant %s with %d processes. No fewer than %d choices lead to it:\n\n",
		s.Schedule.Setting.Variant, s.Schedule.Setting.Processes, len(choices))
	for i, choice := range choices {
		fmt.Fprintf(&b, "    %3d  %s\n", i+1, tell.Pretty(choice))
	}
	b.WriteString("\n")
	contents(&b, [][2]string{
		{choicesFile, "these choices, and what was searched"},
		{minimalTrace, "the trace of that"},
		{strings.Join(images, ", "), "its diagram"},
		{testFile, "a test that makes the choices"},
	})
	s.finder().commands(&b, "explore --schedule "+choicesFile)
	s.finder().asTest(&b)
	return b.String()
}

func (s Search) test() string {
	check := "Holds"
	if s.Schedule.Setting.AsPrinted || strings.HasPrefix(s.Schedule.Setting.Variant, flawed.Prefix) {
		check = "Falls"
	}
	comment := fmt.Sprintf("TestSchedule makes the choices after which %s did not hold.", s.Schedule.Violates)
	return s.finder().test(comment, "paxon/explore/setting", check, choicesFile)
}
