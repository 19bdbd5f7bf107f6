package stories

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"path"
	"strings"
	"unicode"

	"paxon/internal/text"
	"paxon/sim"
	"paxon/teach"
)

// MostBytes is the largest size of a story.md or a schedule.json.
const MostBytes = 1 << 20

const (
	storyFile    = "story.md"
	scheduleFile = "schedule.json"
	ownGroup     = "Your stories"
)

// Read reads a folder of story folders, in the order of their names. Each story has the name of its folder.
// Read also takes the folder of one story, which is then named after its title. It does not play the
// stories: teach.Library.Check does.
func Read(folder fs.FS) ([]teach.Story, error) {
	files, err := storyFiles(folder)
	if err != nil {
		return nil, err
	}
	all := make([]teach.Story, len(files))
	for n, file := range files {
		if all[n], err = readStory(folder, file); err != nil {
			return nil, err
		}
	}
	return all, nil
}

func storyFiles(folder fs.FS) (files []string, _ error) {
	entries, err := fs.ReadDir(folder, ".")
	if err != nil {
		return nil, fmt.Errorf("%w: expected a folder of stories", err)
	}
	for _, e := range entries {
		if strings.EqualFold(e.Name(), storyFile) {
			return []string{e.Name()}, nil
		}
		info, err := fs.Stat(folder, e.Name()) // It follows a symbolic link.
		if err != nil || !info.IsDir() || strings.HasPrefix(e.Name(), ".") {
			continue
		}
		file, err := find(folder, e.Name(), storyFile)
		if err != nil {
			return nil, err
		}
		if file != "" {
			files = append(files, file)
		}
	}
	if len(files) == 0 {
		return nil, errors.New("there is no story.md: expected one in the folder, or in its subfolders")
	}
	return files, nil
}

// find returns the path of a file whose name may be in any case. The path is empty if there is no such file.
func find(folder fs.FS, dir, name string) (string, error) {
	entries, err := fs.ReadDir(folder, dir)
	for _, e := range entries {
		if strings.EqualFold(e.Name(), name) {
			return path.Join(dir, e.Name()), nil
		}
	}
	return "", err
}

func readStory(folder fs.FS, file string) (teach.Story, error) {
	source, err := readText(folder, file)
	if err != nil {
		return teach.Story{}, err
	}
	dir := path.Dir(file)
	start, err := readStart(folder, dir)
	if err != nil {
		return teach.Story{}, err
	}
	s, err := parse(source, start)
	if err != nil {
		return teach.Story{}, fmt.Errorf("%s: %w", file, err)
	}
	if s.Name, s.Group = path.Base(dir), ownGroup; dir == "." {
		between := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
		s.Name = cmp.Or(strings.Join(strings.FieldsFunc(strings.ToLower(s.Title), between), "-"), "story")
	}
	return s, nil
}

// readStart returns the fragment of a story's schedule. It is empty if the story has none.
func readStart(folder fs.FS, dir string) (string, error) {
	file, err := find(folder, dir, scheduleFile)
	if file == "" {
		return "", err
	}
	source, err := readText(folder, file)
	if err != nil {
		return "", err
	}
	schedule, err := sim.ReadSchedule(strings.NewReader(source))
	if err != nil {
		return "", fmt.Errorf("%s: %w", file, err)
	}
	return teach.Fragment(teach.Link{Schedule: schedule}), nil
}

func readText(folder fs.FS, file string) (string, error) {
	f, err := folder.Open(file)
	if err != nil {
		return "", err
	}
	data, err := io.ReadAll(io.LimitReader(f, MostBytes+1))
	if err = errors.Join(err, f.Close()); err != nil {
		return "", err
	}
	return decode(file, data, MostBytes)
}

// decode returns the text of a file as UTF-8, with \n at the ends of its lines.
func decode(file string, data []byte, most int) (string, error) {
	if len(data) > most {
		return "", fmt.Errorf("%s has more than %d KiB: expected a shorter file; split it", file, most>>10)
	}
	source, err := text.Read(bytes.NewReader(data))
	if err != nil {
		return "", fmt.Errorf("%s: %w", file, err)
	}
	return source, nil
}

// atLine makes the error of a line, from 1.
func atLine(line int, format string, args ...any) error {
	return fmt.Errorf("line %d: %s", line, fmt.Sprintf(format, args...))
}
