package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// The files that a run writes, from the root of the module, and the markers around the page's table.
const (
	scoresFile = "tools/mutator/scores.json"
	pageFile   = "tools/mutator/scores.md"
	tableBegin = "<!-- The table is written by tools/mutate. -->\n"
	tableEnd   = "<!-- End of the table. -->\n"
)

// reasonsFile names the equivalent mutants, and says why no test can kill them.
const reasonsFile = "tools/mutator/equivalent.md"

// plan says which mutants of a package are tried, and by which tests. The flags describe the fields.
type plan struct {
	Sample int      `json:",omitempty"`
	Seed   uint64   `json:",omitempty"`
	Budget float64  `json:",omitempty"`
	With   []string `json:",omitempty"`
	Skip   string   `json:",omitempty"`
}

// score is the result of a package. The next run repeats its plan.
type score struct {
	plan
	Mutants   int // All mutants that compile, in the sample or not.
	NotViable int
	Killed    int
	TimedOut  int
	Survivors map[string]verdict `json:",omitempty"` // By name: lived or unreached.
}

// add counts a verdict in the place of an earlier one of the same survivor.
func (s *score) add(m mutant, v verdict) {
	delete(s.Survivors, m.name)
	switch v {
	case killed:
		s.Killed++
	case timedOut:
		s.TimedOut++
	case lived, unreached:
		if s.Survivors == nil {
			s.Survivors = map[string]verdict{}
		}
		s.Survivors[m.name] = v
	}
}

// table returns the scores in Markdown. A survivor counts as equivalent if reasons has its name.
func table(scores map[string]score, reasons string) string {
	var out strings.Builder
	out.WriteString("| package | mutants | tried | killed | timed out | lived | unreached | score " +
		"| equivalent | open | options |\n| --- |" + strings.Repeat(" ---: |", 9) + " --- |\n")
	for _, dir := range slices.Sorted(maps.Keys(scores)) {
		s, count, equivalent := scores[dir], map[verdict]int{}, 0
		for name, v := range s.Survivors {
			count[v]++
			if strings.Contains(reasons, "`"+name+"`") {
				equivalent++
			}
		}
		tried, percent := s.Killed+s.TimedOut+len(s.Survivors), "-"
		if tried > 0 {
			percent = fmt.Sprintf("%.1f %%", 100*float64(s.Killed+s.TimedOut)/float64(tried))
		}
		fmt.Fprintf(&out, "| `%s` | %d | %d | %d | %d | %d | %d | %s | %d | %d | %s |\n",
			dir, s.Mutants, tried, s.Killed, s.TimedOut, count[lived], count[unreached], percent,
			equivalent, len(s.Survivors)-equivalent, s.flags())
	}
	return out.String()
}

// flags returns the plan as a cell of the table.
func (p plan) flags() string {
	var flags []string
	if p.Sample > 0 {
		flags = append(flags, fmt.Sprintf("`--sample %d --seed %d`", p.Sample, p.Seed))
	}
	if p.Budget > 0 {
		flags = append(flags, fmt.Sprintf("`--budget %g`", p.Budget))
	}
	if len(p.With) > 0 {
		flags = append(flags, "`--with "+strings.Join(p.With, ",")+"`")
	}
	if p.Skip != "" {
		flags = append(flags, "`--skip '"+strings.ReplaceAll(p.Skip, "|", `\|`)+"'`")
	}
	return strings.Join(flags, " ")
}

func readScores(root string) (map[string]score, error) {
	scores := map[string]score{}
	text, err := os.ReadFile(filepath.Join(root, scoresFile))
	if errors.Is(err, fs.ErrNotExist) {
		return scores, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &scores)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", scoresFile, err)
	}
	return scores, nil
}

// page returns the manual page with the table of these scores.
func page(root string, scores map[string]score) (string, error) {
	text, err := os.ReadFile(filepath.Join(root, pageFile))
	if err != nil {
		return "", err
	}
	before, rest, _ := strings.Cut(string(text), tableBegin)
	_, after, ok := strings.Cut(rest, tableEnd)
	if !ok {
		return "", fmt.Errorf("%s has no place for the table: expected the lines %q and %q",
			pageFile, tableBegin, tableEnd)
	}
	reasons, err := os.ReadFile(filepath.Join(root, reasonsFile))
	if err != nil {
		return "", err
	}
	return before + tableBegin + "\n" + table(scores, string(reasons)) + "\n" + tableEnd + after, nil
}

// record adds scores to those in the file, and writes the page's table anew.
func record(root string, fresh map[string]score) error {
	scores, err := readScores(root)
	if err != nil {
		return err
	}
	maps.Copy(scores, fresh)
	text, err := json.MarshalIndent(scores, "", "\t")
	if err != nil {
		return err
	}
	manual, err := page(root, scores)
	if err != nil {
		return err
	}
	return errors.Join(
		os.WriteFile(filepath.Join(root, scoresFile), append(text, '\n'), 0o644),
		os.WriteFile(filepath.Join(root, pageFile), []byte(manual), 0o644))
}
