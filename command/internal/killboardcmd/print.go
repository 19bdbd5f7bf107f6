package killboardcmd

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"paxon/conformance"
	"paxon/internal/killboard"
	"paxon/internal/tooling/grid"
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
	_, err := fmt.Fprintf(w, "%s\n%s", t.For(w), summary(b))
	return err
}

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

// total counts the broken parts and the survivors.
func total(b killboard.Board) string {
	survivors := "no survivors"
	if n := len(b.Survivors()); n > 0 {
		survivors = fmt.Sprintf("%d survivors", n)
	}
	return fmt.Sprintf("%d broken parts, %s.\n", len(b.Rows), survivors)
}

// summary is the total, and the most tries that each checker has needed.
func summary(b killboard.Board) string {
	var s strings.Builder
	s.WriteString(total(b))
	for _, checker := range []string{
		conformance.Exhaustive, conformance.Seeds, conformance.Attempts, conformance.Branches,
		killboard.Sim, killboard.Explore,
	} {
		worst, found := b.Worst(checker, false)
		if !found {
			continue
		}
		fmt.Fprintf(&s, "%s: at most %d to kill (%s)", checker, worst.Of(checker).After, worst.ID())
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
