package rtt

import (
	"fmt"
	"slices"
	"strings"
)

// separators are those of cells, by preference. Commas are last, because they are also in numbers.
const separators = "\t;,"

// unframe empties the lines around the round trips, so that all lines keep their numbers. These are what lies
// outside a Markdown fence, titles of one cell, and the line "sep=" of a spreadsheet. It returns the
// separator that such a line names, or 0.
func unframe(all string) (rest string, separator rune) {
	lines := strings.Split(all, "\n")
	if begin := slices.IndexFunc(lines, isFence); begin >= 0 {
		end := slices.IndexFunc(lines[begin+1:], isFence)
		if end >= 0 {
			lines = lines[:begin+1+end]
		}
		clear(lines[:begin+1])
	}
	for i, line := range lines {
		named, is := strings.CutPrefix(strings.ToLower(strings.Trim(line, `" `)), "sep=")
		if is && named != "" && strings.ContainsRune(separators+"|", rune(named[0])) {
			separator = rune(named[0])
		} else if !isTitle(line, separator) {
			break
		}
		lines[i] = ""
	}
	return strings.Join(lines, "\n"), separator
}

func isFence(line string) bool {
	line = strings.TrimSpace(line)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// isTitle tells whether a line is a comment, or has nothing beyond its first cell.
func isTitle(line string, separator rune) bool {
	between := separators
	if separator != 0 {
		between = string(separator)
	}
	line = strings.TrimRight(line, between+" ")
	if strings.HasPrefix(line, `"`) && strings.Count(line, `"`)%2 == 1 {
		return false // The cell goes on in the next line.
	}
	quoted := strings.Count(line, `"`) == 2 && line[0] == '"' && line[len(line)-1] == '"'
	return quoted || !strings.ContainsAny(line, between) || strings.HasPrefix(strings.TrimSpace(line), "#")
}

// mostTitles bounds the lines that blameTitle tries.
const mostTitles = 5

// blameTitle returns an error for the first line of an unframed text, if the text is right without its first
// lines. A title with several cells looks like a row, so its mistake shows only further down. Otherwise
// blameTitle returns the error that the text has given.
func blameTitle(all string, separator rune, err error) error {
	lines := strings.Split(all, "\n")
	rows, _ := split(all, separator) // Without rows, the error stays.
	if len(rows) == 0 || rows[0].cells[0] == "" || isList(rows) {
		return err
	}
	for _, next := range rows[1:min(len(rows), 1+mostTitles)] {
		m, wrong := readCells(strings.Join(lines[next.line-1:], "\n"), separator)
		if wrong == nil && !slices.ContainsFunc(m.Names, isTime) {
			return &Error{
				rows[0].line, 0, fmt.Sprintf("%.40q", lines[rows[0].line-1]),
				"the places of a table, or from, to and ms: begin a title with #",
			}
		}
	}
	return err
}

// isTime tells whether a cell has a time. Rows of a table without its first may pass for a list otherwise.
func isTime(cell string) bool {
	_, err := row{cells: []string{cell}}.parse(0)
	return err == nil
}
