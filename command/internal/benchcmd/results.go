package benchcmd

import (
	"errors"
	"io"

	"paxon/internal/tooling/output"
)

// results writes what was measured, one result after the other: in some forms to files, and in one form to
// standard output.
type results[R any] struct {
	out   io.Writer
	show  func(R, io.Writer) error
	files []resultFile[R]
	whole bool // The files have some results, and no part of one.
}

// form is a way to write results. Its path is a file, "-" for standard output in place of the text, or "".
type form[R any] struct {
	path  string
	write func(R, io.Writer) error
}

type resultFile[R any] struct {
	*output.File
	form[R]
}

// newResults begins all files, so that one that cannot be written is known before anything is measured.
func newResults[R any](out io.Writer, text func(R, io.Writer) error, forms ...form[R]) (*results[R], error) {
	r := &results[R]{out: out, show: text}
	for _, f := range forms {
		switch f.path {
		case "":
		case "-":
			r.show = f.write
		default:
			file, err := output.Begin(f.path, output.Public)
			if err != nil {
				r.discard()
				return nil, err
			}
			r.files = append(r.files, resultFile[R]{file, f})
		}
	}
	return r, nil
}

// printable is a result with a text for people, and lines of JSON for --json.
type printable interface {
	Text(w io.Writer) error
	JSON(w io.Writer) error
}

func textOrJSON[R printable](out io.Writer, path string) (*results[R], error) {
	return newResults(out, R.Text, form[R]{path, R.JSON})
}

func (r *results[R]) add(one R) error {
	r.whole = false
	for _, f := range r.files {
		if err := f.write(one, f.File); err != nil {
			return err
		}
	}
	r.whole = true
	return r.show(one, r.out)
}

// keep gives the files their names, also after an interruption. Without results, older files stay.
func (r *results[R]) keep() (err error) {
	for _, f := range r.files {
		if r.whole {
			err = errors.Join(err, f.Keep())
		}
	}
	return err
}

func (r *results[R]) discard() {
	for _, f := range r.files {
		f.Discard()
	}
}
