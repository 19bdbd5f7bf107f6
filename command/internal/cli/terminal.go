package cli

import (
	"io"
	"os"

	"golang.org/x/term"

	"paxon/internal/text"
)

// Terminal gives the file behind a writer if that is a terminal, and nil otherwise. Escape sequences must be
// written to that file: see Guard.
func Terminal(w io.Writer) *os.File {
	file, ok := Unguarded(w).(*os.File)
	if !ok || !term.IsTerminal(int(file.Fd())) {
		return nil
	}
	return file
}

// Guard keeps what is written to a terminal from commanding it. Pipes and files get the bytes as they are.
// Standard output of every command is guarded.
func Guard(w io.Writer) io.Writer {
	if file := Terminal(w); file != nil {
		return &text.PrintableWriter{To: file}
	}
	return w
}

// Unguarded undoes Guard and Interruptible.
func Unguarded(w io.Writer) io.Writer {
	if guarded, ok := w.(*text.PrintableWriter); ok {
		return guarded.To
	}
	if pipe, ok := w.(interface{ unwrap() io.Writer }); ok {
		return pipe.unwrap()
	}
	return w
}
