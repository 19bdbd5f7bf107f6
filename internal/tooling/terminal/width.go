package terminal

import (
	"io"
	"os"

	"golang.org/x/term"

	"paxon/internal/text"
)

// Width returns the columns of the terminal behind a writer. It is 0 for any other writer, and for a terminal
// without a size.
func Width(w io.Writer) int {
	if guarded, ok := w.(*text.PrintableWriter); ok {
		w = guarded.To
	}
	file, ok := w.(*os.File)
	if !ok {
		return 0
	}
	info, err := file.Stat()
	if err != nil || info.Mode()&os.ModeCharDevice == 0 { // Fd would end the deadlines of a pipe.
		return 0
	}
	width, _, err := term.GetSize(int(file.Fd()))
	if err != nil {
		return 0
	}
	return width
}
