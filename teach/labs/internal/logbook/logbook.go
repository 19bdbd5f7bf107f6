package logbook

import (
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
)

// book is global because some parts are plain functions, which have no capability that could carry it.
var book struct { //nolint:gochecknoglobals // See above.
	readers atomic.Int32
	mutex   sync.Mutex
	lines   []string
}

// Bounds on what one event may log.
const (
	mostLines = 100
	mostRunes = 200
)

// Write adds a line, if the book is open.
func Write(format string, args ...any) {
	if book.readers.Load() == 0 {
		return
	}
	line := fmt.Sprintf("%.*s", mostRunes, strings.TrimSpace(fmt.Sprintf(format, args...)))
	book.mutex.Lock()
	defer book.mutex.Unlock()
	if len(book.lines) < mostLines {
		book.lines = append(book.lines, line)
	}
}

// Open makes Write keep its lines, until end is called.
func Open() (end func()) {
	book.readers.Add(1)
	return func() {
		book.readers.Add(-1)
		Take()
	}
}

// Take removes the lines that were written since the last call, and returns them.
func Take() (lines []string) {
	book.mutex.Lock()
	defer book.mutex.Unlock()
	lines, book.lines = book.lines, nil
	return lines
}
