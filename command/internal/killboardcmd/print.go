package killboardcmd

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"paxon/conformance"
	"paxon/internal/grid"
	"paxon/killboard"
)

// printTable prints a board for people.
func printTable(w io.Writer, b killboard.Board) error {
	const widest = 40
	t := grid.New(append([]string{"broken part", "what is broken"}, killboard.Columns()...)...)
	t.Wrap(widest, 1)
	part := ""
	for _, row := range b.Rows {
		if part != "" && row.Part != part {
			t.Rule()
		}
		part = row.Part
		line := []any{row.ID(), row.Broken}
		for _, checker := range killboard.Columns() {
			line = append(line, cell(row.Of(checker)))
		}
		t.Add(line...)
	}
	_, err := fmt.Fprintf(w, "%s\n%s", t.String(), summary(b, ""))
	return err
}

// printMarkdown prints it as docs/killboard.md has it.
func printMarkdown(w io.Writer, b killboard.Board) error {
	var s strings.Builder
	columns := killboard.Columns()
	fmt.Fprintf(&s, "%s\n| broken part | what is broken | from | %s |\n|%s\n", introduction,
		strings.Join(columns, " | "), strings.Repeat(" --- |", len(columns)+3))
	for _, row := range b.Rows {
		fmt.Fprintf(&s, "| %s | %s | %s |", row.ID(), row.Broken, row.Source)
		for _, checker := range columns {
			fmt.Fprintf(&s, " %s |", cell(row.Of(checker)))
		}
		s.WriteString("\n")
	}
	fmt.Fprintf(&s, "\n%s", summary(b, "- "))
	_, err := io.WriteString(w, s.String())
	return err
}

const introduction = `# The kill board

Written by ` + "`paxon killboard --markdown`" + `; a test compares the names with what there is.

The rows are parts and compositions that are broken on purpose. The parts are in the galleries of the
conformance suites (` + "`register/registertest/broken`" + ` and so on), the compositions in
` + "`sim/flawed`" + `. *From* names a trap, or a bug that others have had. The columns behind it are the
checkers.

| cell | meaning |
| --- | --- |
| WC 14 | the checker found that property WC is violated, at the 14th script, schedule, seed, crash or state |
| (WC 14) | the same, but the part is not known to break this property, so it does not count |
| · | nothing was found |
| | the checker cannot be applied |

The letters name properties, which the doc.go of each part defines. The most frequent ones:

- WC: later reads return the value that was written.
- RWC: after an operation has committed, none with a lower round that begins later commits.
- RWA: an operation aborts only if there was a higher round.
- CA: no two processes decide differently.
- TO1: a message that was broadcast is delivered.

*Script* to *progress* are layers of the suites: fixed scenarios, all schedules of small settings, random
runs, crashes at each fsync, and hygiene. Hygiene is, for example, that a seed gives the same run twice.
*Progress* finds events that must happen in the end, and did not in a script. *Sim* does random runs of a
whole composition with the part in it. *Explore* visits all states of a composition's consensus, of
CASPaxos, of reads, of a replicated machine, of a change of members or beside a liar, within small bounds.
`

// cell is a verdict in a few letters.
func cell(v killboard.Verdict) string {
	switch v.Result {
	case killboard.Killed:
		return fmt.Sprintf("%s %d", short(v.Property), v.After)
	case killboard.Other:
		return fmt.Sprintf("(%s %d)", short(v.Property), v.After)
	case killboard.Survived:
		return "·"
	default:
		return ""
	}
}

// short is the letters of a property that has some, and otherwise its first word.
func short(property string) string {
	first, _, _ := strings.Cut(property, " ")
	return strings.TrimSuffix(first, ":")
}

// summary tells what the board comes to, each line after a mark.
func summary(b killboard.Board, mark string) string {
	var s strings.Builder
	survivors := "no survivors"
	if n := len(b.Survivors()); n > 0 {
		survivors = fmt.Sprintf("%d survivors", n)
	}
	fmt.Fprintf(&s, "%s%d broken parts, %s.\n", mark, len(b.Rows), survivors)
	for _, checker := range []string{
		conformance.Exhaustive, conformance.Seeds, killboard.Sim, killboard.Explore,
	} {
		worst, found := b.Worst(checker, false)
		if !found {
			continue
		}
		fmt.Fprintf(&s, "%s%s: at most %d to kill (%s)", mark, checker, worst.Of(checker).After, worst.ID())
		if alone, found := b.Worst(checker, true); found {
			fmt.Fprintf(&s, "; %d where nothing else does (%s)", alone.Of(checker).After, alone.ID())
		}
		s.WriteString(".\n")
	}
	return s.String()
}

// Row is a broken part in the result of --json.
type Row struct {
	ID         string              `json:"id"`
	Broken     string              `json:"broken"`
	Source     string              `json:"source,omitempty"`
	Properties []string            `json:"properties"`
	Killed     bool                `json:"killed"`
	Verdicts   []killboard.Verdict `json:"verdicts"`
}

// printJSON prints a board for programs.
func printJSON(w io.Writer, b killboard.Board) error {
	rows := make([]Row, 0, len(b.Rows))
	for _, row := range b.Rows {
		rows = append(rows, Row{
			ID: row.ID(), Broken: row.Broken, Source: row.Source, Properties: row.Properties,
			Killed: len(row.Killers()) > 0, Verdicts: row.Verdicts,
		})
	}
	encoder := json.NewEncoder(w)
	encoder.SetIndent("", "  ")
	return encoder.Encode(rows)
}
