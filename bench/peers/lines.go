package main

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"paxon/internal/output"
)

// linesFile is a file that is written under another name, and gets its own when it is finished.
type linesFile struct {
	file    *output.File
	written bool // Whether there is anything in it.
}

// createLines begins a file beside the one that it is to replace.
func createLines(path string) (*linesFile, error) {
	switch info, err := os.Stat(path); {
	case err == nil && !info.Mode().IsRegular():
		return nil, &usageError{fmt.Errorf("--json %s: it is no regular file, expected one or a new name",
			path)}
	case err != nil && !errors.Is(err, fs.ErrNotExist):
		return nil, err
	}
	f, err := output.Begin(path, output.Public)
	if err != nil {
		return nil, err
	}
	return &linesFile{file: f}, nil
}

// Write implements io.Writer.
func (l *linesFile) Write(p []byte) (int, error) {
	n, err := l.file.Write(p)
	l.written = l.written || n > 0
	return n, err
}

// finish gives the file its name, also after an interruption, because each line tells all that is
// needed to understand it. If nothing was measured, what was there stays.
func (l *linesFile) finish() error {
	defer l.file.Discard()
	if !l.written {
		return nil
	}
	return l.file.Keep()
}
