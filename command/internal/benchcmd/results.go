package benchcmd

import (
	"io"

	"paxon/internal/tooling/output"
)

// results prints figures or tables, one after the other, as text or as lines of JSON. With a file, the
// lines of JSON go there, and the text to standard output.
type results struct {
	out   io.Writer
	lines bool
	file  *output.File // Nil if there is none.
	whole bool         // The file has some results, and no part of one.
}

// newResults begins the file, unless path is "" or "-" for standard output.
func newResults(path string, out io.Writer) (r *results, err error) {
	r = &results{out: out, lines: path == "-"}
	if path != "" && !r.lines {
		r.file, err = output.Begin(path, output.Public)
	}
	return r, err
}

// result is a figure or a table that was measured.
type result interface {
	JSON(w io.Writer) error
	Text(w io.Writer) error
}

func (r *results) add(one result) error {
	if r.lines {
		return one.JSON(r.out)
	}
	if r.file != nil {
		err := one.JSON(r.file)
		if r.whole = err == nil; err != nil {
			return err
		}
	}
	return one.Text(r.out)
}

// keep gives the file its name, also after an interruption. Without results, an older file stays.
func (r *results) keep() error {
	if !r.whole {
		return nil
	}
	return r.file.Keep()
}

func (r *results) discard() {
	if r.file != nil {
		r.file.Discard()
	}
}
