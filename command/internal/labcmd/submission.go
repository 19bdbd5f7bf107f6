package labcmd

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"paxon/command/internal/labcmd/project"
	"paxon/internal/text"
	"paxon/teach/labs"
)

// mostBytes is the size of all files of one answer.
const mostBytes = 4 << 20

// submission is a learner's own work.
type submission struct {
	sources  files             // The Go files without the tests, also those of the lab's parts.
	schedule string            // The link or the schedule of a lab without code.
	goal     string            // The code of its own goal, if it has one.
	project  files             // All files of the term project. It is nil for another lab.
	links    map[string]string // Its symbolic links with their targets, and its folders with none.
	omitted  []string          // What the project lacks of its folder, beside litter.
}

var errNoAnswer = errors.New("expected a folder of paxon lab start")

// isLitter says whether a name is one that systems and editors leave in folders.
func isLitter(name string) bool {
	return slices.ContainsFunc([]string{
		".git", "__MACOSX", ".DS_Store", "._*", "Thumbs.db", "desktop.ini", "__pycache__", ".#*", ".*.sw?",
	}, func(pattern string) bool {
		matches, _ := filepath.Match(pattern, name) // The patterns are valid.
		return matches
	})
}

func isSource(name string) bool {
	return strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
}

// scheduleFiles may have the answer to a lab without code. The first that exists counts.
func scheduleFiles() []string { return []string{"schedule.json", "link.txt"} }

// readSubmission reads a folder, or a single file.
func readSubmission(path string) (s submission, err error) {
	info, err := os.Stat(path)
	if err != nil {
		return s, err
	}
	if !info.IsDir() {
		content, err := readText(path, mostBytes)
		if strings.HasSuffix(path, ".go") {
			return submission{sources: files{"part.go": content}}, err
		}
		return submission{schedule: string(content)}, err
	}
	if isProject(path) {
		return readProject(path)
	}
	if s.sources, err = readFolder(path, isSource); err != nil {
		return s, err
	} else if len(s.sources) > 0 {
		return s, s.readParts(path)
	}
	goal, err := readText(filepath.Join(path, goalFile), mostBytes)
	if err != nil && !errors.Is(err, os.ErrNotExist) {
		return s, err
	}
	for _, name := range scheduleFiles() {
		if content, err := readText(filepath.Join(path, name), mostBytes); !errors.Is(err, os.ErrNotExist) {
			return submission{schedule: string(content), goal: strings.TrimSpace(string(goal))}, err
		}
	}
	return s, fmt.Errorf("%s has no Go file, link.txt, schedule.json or %s: %w", path, project.CommandsFile,
		errNoAnswer)
}

// isProject says whether a folder has the commands of the project, and no Go package of a numbered lab.
func isProject(dir string) bool {
	if _, err := os.Lstat(filepath.Join(dir, project.CommandsFile)); err != nil {
		return false
	}
	sources, _ := readFolder(dir, isSource) // Files that cannot be read name no package.
	_, err := submission{sources: sources}.lab()
	return len(sources) == 0 || err != nil
}

// readParts adds the folders of the lab's parts.
func (s submission) readParts(dir string) error {
	l, _ := s.lab() // The callers report an unknown lab, which has no parts.
	for _, part := range l.Parts() {
		folder := filepath.Join(dir, part.Package())
		if info, err := os.Lstat(folder); err != nil || !info.IsDir() {
			return fmt.Errorf("%s is no folder: expected one with your part of lab %d", folder, part.Number)
		}
		found, err := readFolder(folder, isSource)
		if err != nil {
			return err
		}
		if len(found) == 0 {
			return fmt.Errorf("%s has no Go file: expected your part of lab %d", folder, part.Number)
		}
		for name, content := range found {
			s.sources[part.Package()+"/"+name] = content
		}
	}
	return nil
}

// readFolder reads the wanted files at the top of a folder. It leaves out those that Go ignores.
func readFolder(dir string, wanted func(name string) bool) (files, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	found, left := files{}, mostBytes
	for _, e := range entries {
		if name := e.Name(); wanted(name) && name[0] != '.' && name[0] != '_' {
			if found[name], err = readText(filepath.Join(dir, name), left); err != nil {
				return nil, err
			}
			left -= len(found[name])
		}
	}
	return found, nil
}

// readText reads a file as UTF-8. It refuses a symbolic link, which could lead to another submission.
func readText(path string, most int) ([]byte, error) {
	info, err := os.Lstat(path)
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s is a link, a folder or a device: expected a plain file", path)
	case info.Size() > int64(most):
		return nil, fmt.Errorf(
			"%s has %d bytes: expected at most %d in all files", path, info.Size(), mostBytes)
	}
	raw, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	content, err := text.Read(bytes.NewReader(raw))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return []byte(content), nil
}

// lab tells the lab by the name of the package.
func (s submission) lab() (labs.Lab, error) {
	if s.project != nil {
		return labs.Project(), nil
	}
	var packages []string
	for _, name := range slices.Sorted(maps.Keys(s.sources)) {
		f, err := parser.ParseFile(token.NewFileSet(), name, s.sources[name], parser.PackageClauseOnly)
		if err == nil && !strings.Contains(name, "/") {
			packages = append(packages, f.Name.Name)
		}
	}
	for _, l := range labs.All() {
		if l.Link != "" && len(s.sources) == 0 || l.Link == "" && slices.Contains(packages, l.Package()) {
			return l, nil
		}
	}
	return labs.Lab{}, fmt.Errorf("the Go files have the packages %q: expected that of a lab, such as lab2",
		slices.Compact(packages))
}
