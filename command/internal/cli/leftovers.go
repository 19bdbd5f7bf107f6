package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// mostLeftovers is how many files NoteLeftovers names.
const mostLeftovers = 20

// NoteLeftovers names the files in a directory that could pass for results of this run: their names match a
// pattern, but they are not among the written files. They may be anybody's, so it removes none.
func NoteLeftovers(notes io.Writer, dir string, pattern *regexp.Regexp, written []string) {
	ours := map[string]bool{}
	for _, path := range written {
		ours[filepath.Base(path)] = true
	}
	entries, _ := os.ReadDir(dir) // The results are written, also if their directory cannot be listed.
	var left []string
	for _, e := range entries {
		if pattern.MatchString(e.Name()) && !ours[e.Name()] {
			left = append(left, filepath.Join(dir, e.Name()))
		}
	}
	if len(left) == 0 {
		return
	}
	list := strings.Join(left[:min(len(left), mostLeftovers)], ", ")
	if more := len(left) - mostLeftovers; more > 0 {
		list += fmt.Sprintf(", and %d more up to %s", more, left[len(left)-1])
	}
	Say(notes, "warning: named like the results, but not written by this run: %s\n", list)
}
