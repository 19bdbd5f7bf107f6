package labcmd

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"text/tabwriter"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"paxon/command/internal/cli"
	"paxon/internal/text"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// goalFile has the code of a learner's own goal in lab 6. Grades never depend on it.
const goalFile = "goal.txt"

// Goals prints the goal of each learner in lab 6.
func Goals(key string, roster []string, out io.Writer) error {
	learners := slices.DeleteFunc(slices.Clone(roster), func(name string) bool { return visible(name) == "" })
	switch {
	case key == "":
		return cli.Usagef("no --key: expected the secret text that you will grade with")
	case len(learners) == 0:
		return cli.Usagef("no student: expected the names that their submissions will have")
	}
	table := tabwriter.NewWriter(out, 0, 0, 2, ' ', 0)
	for _, name := range learners {
		name = visible(name)
		if err := checkLearner(name); err != nil {
			return err
		}
		goal := labs.GoalOf(key, visible(learnerOf(name)))
		if _, err := fmt.Fprintf(table, "%s\t%v\t%s\n", text.OneLine(name), goal, goal.Task()); err != nil {
			return err
		}
	}
	return table.Flush()
}

// visible removes what nobody sees around a name, such as a spreadsheet's byte order mark or carriage return.
func visible(name string) string {
	isInvisible := func(r rune) bool { return unicode.IsSpace(r) || unicode.Is(unicode.Cf, r) }
	return strings.TrimFunc(name, isInvisible)
}

// spellings are the texts that look like the name of a submission. A roster and a file system may encode an
// accent differently.
func spellings(name string) []string {
	seen := visible(name)
	return slices.Compact([]string{name, seen, norm.NFC.String(seen), norm.NFD.String(seen)})
}

// csvSyntax finds the quotes and separators of a CSV file. "Lovelace, Ada" has none.
var csvSyntax = regexp.MustCompile(`^"|"$|[,;](\S|$)`)

// checkLearner refuses a name that no submission is likely to have. Its goal would earn no points.
func checkLearner(name string) error {
	if text.IsPlain(name) && !csvSyntax.MatchString(name) {
		return nil
	}
	if _, err := os.Lstat(name); err == nil {
		return nil
	}
	return cli.Usagef("the student %.60q: expected the name of a submission; save the roster as UTF-8, "+
		"with one column and no quotes, or name an existing folder", name)
}

// learnerOf is the learner of a submission: ada for ada, ada.txt, ada.zip and ada/link.txt.
func learnerOf(path string) string {
	if whole, err := filepath.Abs(path); err == nil {
		path = whole
	}
	name := filepath.Base(path)
	if slices.Contains(scheduleFiles(), name) {
		return filepath.Base(filepath.Dir(path))
	}
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		return name
	}
	return strings.TrimSuffix(strings.TrimSuffix(strings.TrimSuffix(name, ".zip"), ".txt"), ".json")
}

// gradeOwnGoal judges lab 6 by the goal of a learner. A course system's student, such as ada_12, may have got
// the goal under another name, so another goal is no reason for a zero.
func (s submission) gradeOwnGoal(key, learner, student string) (r judge.Result, err error) {
	names := []string{learner}
	if student != "" {
		names = append(names, student)
	}
	if before, after, ok := strings.CutLast(student, "_"); ok {
		names = append(names, before, after)
	}
	for _, name := range names {
		for _, spelling := range spellings(name) {
			r = judge.Lab6(judge.Options{}, labs.GoalOf(key, spelling), s.schedule)
			if r.Verdict.Passed {
				return r, nil
			}
		}
	}
	if student == "" { // The note tells the goal that paxon lab goals prints for this name.
		return judge.Lab6(judge.Options{}, labs.GoalOf(key, visible(learner)), s.schedule), nil
	}
	r = judge.Lab6(judge.Options{}, labs.Goal{}, s.schedule)
	if !r.Verdict.Passed {
		return r, nil
	}
	return judge.Result{}, fmt.Errorf("its two decisions are the goal of none of the names %q: expected the "+
		"name that paxon lab goals has got; save the answer as NAME.txt, and grade that", names[1:])
}

func (s submission) ownGoal() (labs.Goal, error) {
	if s.goal == "" {
		return labs.Goal{}, nil
	}
	return labs.ParseGoal(s.goal)
}

// judgeOwnGoal judges lab 6 by the goal in the learner's folder.
func (s submission) judgeOwnGoal(words tell.Words) judge.Result {
	goal, err := s.ownGoal()
	if err != nil {
		return judge.Refused(6, "The file "+goalFile+" has no goal.", err.Error())
	}
	return judge.Lab6(judge.Options{Words: words}, goal, s.schedule)
}

// listed lists the labs for the page. A lab that is played there is open, with the learner's goal.
func (c *checking) listed(s submission) []teach.Lab {
	all := labs.Listed()
	if c.lab.Link != "" {
		goal, _ := s.ownGoal() // The verdict has the error.
		all[c.lab.Number-1].Open, all[c.lab.Number-1].Task = true, goal.Task()
	}
	return all
}
