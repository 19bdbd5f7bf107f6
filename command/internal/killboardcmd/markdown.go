package killboardcmd

import (
	"fmt"
	"io"
	"strings"

	"paxon/killboard"
)

const introduction = `# The kill board

This page is for a reader who wants evidence that Paxon's checkers find bugs. It lists the parts and
compositions that are broken on purpose, and the checkers that find each.
[Verification](verification.md#the-kill-board) explains the checkers and the names of the properties.

    paxon killboard --only register/lost-value    # one row, also with the checkers that miss it
    paxon killboard --markdown                    # this page

## Checkers

A checker *finds* a part if it reports a property that the part is known to break.
`

const legend = `## Broken parts

*From* names a [trap](traps.md), or a bug of another system. "WC: script, seeds 14" means that the first
script and the 14th seed violate property WC. Other checkers count schedules, crashes or states.
`

// printMarkdown prints a board as docs/killboard.md has it.
func printMarkdown(w io.Writer, b killboard.Board) error {
	var s strings.Builder
	fmt.Fprintf(&s, "%s\n%s\n%s\n%s\n", introduction, checkerTable(b), summary(b, "- "), legend)
	s.WriteString("| broken part | what is broken | from | found by |\n| --- | --- | --- | --- |\n")
	for _, row := range b.Rows {
		fmt.Fprintf(&s, "| %s | %s | %s | %s |\n", row.ID(), row.Broken, row.Source, foundBy(row))
	}
	_, err := io.WriteString(w, s.String())
	return err
}

// checkerTable counts the parts that each checker has run on, has found, and has found as the only one.
func checkerTable(b killboard.Board) string {
	var s strings.Builder
	s.WriteString("| checker | applies to | finds | finds alone |\n| --- | --: | --: | --: |\n")
	for _, checker := range killboard.Columns() {
		applies, finds, alone := 0, 0, 0
		for _, row := range b.Rows {
			v := row.Of(checker)
			if cell(v) != "" {
				applies++
			}
			if v.Result == killboard.Killed {
				finds++
				if len(row.Killers()) == 1 {
					alone++
				}
			}
		}
		fmt.Fprintf(&s, "| %s | %d | %d | %d |\n", checker, applies, finds, alone)
	}
	return s.String()
}

// foundBy lists the checkers that have killed a row, by property. Each has its tries, if it needed several.
func foundBy(row killboard.Row) string {
	var properties []string
	killers := map[string][]string{}
	for _, checker := range killboard.Columns() {
		v := row.Of(checker)
		if v.Result != killboard.Killed {
			continue
		}
		property, text := short(v.Property), checker
		if v.After > 1 {
			text = fmt.Sprintf("%s %d", checker, v.After)
		}
		if killers[property] == nil {
			properties = append(properties, property)
		}
		killers[property] = append(killers[property], text)
	}
	if len(properties) == 0 {
		return "**no checker**"
	}
	for i, property := range properties {
		properties[i] = property + ": " + strings.Join(killers[property], ", ")
	}
	return strings.Join(properties, "; ")
}
