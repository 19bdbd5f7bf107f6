package course

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
)

// The files of a course are known by these marks, which released versions have written too.
const (
	notesMark   = "These notes have the answers and solutions."
	handoutMark = "<h2>Two vocabularies</h2>"
	pdfMark     = "/Creator (\xfe\xff\x00P\x00a\x00x\x00o\x00n\x00." // The beginning of credit, in UTF-16.
)

// RemoveStale removes the notes and slides that an earlier course has left in a folder, since they can have
// answers, and the handouts of its other plans. It keeps the present files, and each file that Paxon has not
// written.
func RemoveStale(dir string, present map[string][]byte) error {
	marks := map[string]string{Notes: notesMark}
	for _, lecture := range []string{"45", "90", "week-1", "week-2", "caspaxos"} {
		marks[fileOf(lecture, Slides)] = pdfMark
		marks[fileOf(lecture, Notes)] = notesMark
		marks[fileOf(lecture, Handout)] = handoutMark
	}
	for name, mark := range marks {
		if present[name] != nil {
			continue
		}
		err := removeMarked(filepath.Join(dir, name), mark)
		if err != nil && !errors.Is(err, os.ErrNotExist) {
			return fmt.Errorf("%w: it may have solutions; remove it before you publish the folder", err)
		}
	}
	return nil
}

func removeMarked(path, mark string) error {
	file, err := os.Lstat(path)
	if err != nil || !file.Mode().IsRegular() {
		return err
	}
	data, err := os.ReadFile(filepath.Clean(path))
	if err != nil || !bytes.Contains(data, []byte(mark)) {
		return err
	}
	return os.Remove(path)
}
