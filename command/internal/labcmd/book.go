package labcmd

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"unicode/utf8"

	"paxon/command/internal/cli"
	"paxon/internal/tooling/output"
)

// book writes the rows of a class while it is graded. They keep the order of the submissions, because
// teachers paste a column beside their roster. So a finished row waits for those before it.
type book struct {
	out    io.Writer
	file   *output.File // That of --out, or nil.
	json   bool
	ranked bool // A rank depends on the whole class, so all rows wait for the end.
	width  int  // Of the longest name of a submission.

	rows      []*row // By submission. One that is not finished is nil.
	next      int    // The first submission whose row is not written.
	written   int
	unjudged  int
	unprinted error // Why out has failed. The file is completed all the same.
}

func (g *grading) openBook(out io.Writer) (b *book, err error) {
	b = &book{out: out, json: g.JSON, rows: make([]*row, len(g.places))}
	b.ranked = g.lab.Link != "" && g.story == nil
	for _, p := range g.places {
		b.width = max(b.width, utf8.RuneCountInString(p.name))
	}
	if g.Out != "" {
		cli.SurviveClosedPipes()
		b.file, err = output.Begin(g.Out, output.Public)
	}
	return b, err
}

// enter takes the row of the nth submission.
func (b *book) enter(n int, r row) error {
	b.rows[n] = &r
	for !b.ranked && b.next < len(b.rows) && b.rows[b.next] != nil {
		if err := b.writeNext(); err != nil {
			return err
		}
	}
	return nil
}

// writeRest writes all finished rows that have waited.
func (b *book) writeRest() error {
	for b.next < len(b.rows) {
		if err := b.writeNext(); err != nil {
			return err
		}
	}
	return nil
}

func (b *book) writeNext() error {
	r := b.rows[b.next]
	b.next++
	if r == nil {
		return nil
	}
	if err := b.write(r); err != nil {
		return err
	}
	b.written++
	if r.Points == nil {
		b.unjudged++
	}
	return nil
}

func (b *book) write(r *row) error {
	if b.file == nil {
		return b.print(r)
	}
	if err := r.writeCSV(b.file, b.written == 0); err != nil {
		return err
	}
	if b.unprinted == nil {
		b.unprinted = b.print(r)
	}
	return nil
}

func (b *book) print(r *row) error {
	switch {
	case b.json:
		return r.writeJSON(b.out)
	case b.file != nil:
		return r.writeSummary(b.out, b.width)
	}
	return r.writeCSV(b.out, b.written == 0)
}

// complete ends a book that has all its rows.
func (b *book) complete() error {
	if b.ranked {
		rank(b.rows)
	}
	if err := b.writeRest(); err != nil {
		return err
	}
	if b.file != nil {
		if err := b.file.Keep(); err != nil {
			return err
		}
	}
	if b.unjudged > 0 {
		return cmp.Or(b.unprinted,
			fmt.Errorf("not judged: %d of %d submissions; their notes say why", b.unjudged, len(b.rows)))
	}
	return b.unprinted
}

// abandon keeps the finished rows of a grading that has ended early. They do not replace the file of --out,
// which may have the grades of the whole class.
func (b *book) abandon(cause error) error {
	if err := b.writeRest(); err != nil || b.written == 0 {
		return cause
	}
	kept := fmt.Sprintf("%d of %d submissions have their rows", b.written, len(b.rows))
	if b.file != nil {
		name, err := b.file.SetAside()
		if err != nil {
			return errors.Join(cause, err)
		}
		if name != "" {
			kept += " in " + name
		}
	}
	return &cli.ResumableError{Err: cause, How: kept + "; grade the others with the same flags"}
}

func (b *book) discard() {
	if b.file != nil {
		b.file.Discard()
	}
}
