package rtt

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/unicode/norm"

	"paxon/internal/text"
)

// builder gathers the times of a file.
type builder struct {
	names []string
	times map[[2]int]time.Duration // From, to.
}

// place finds a place by its name, in any case and Unicode form, or returns −1.
func (b *builder) place(name string) int {
	return slices.IndexFunc(b.names, func(n string) bool {
		return strings.EqualFold(norm.NFKC.String(n), norm.NFKC.String(name))
	})
}

// add adds a place that a cell names.
func (b *builder) add(r row, column int) error {
	name := r.cells[column]
	switch {
	case name == "":
		return r.fault(column, "an empty cell", "the name of a place")
	case !text.IsPlain(name):
		return r.fault(column, fmt.Sprintf("%.40q", name), "the name of a place, without control characters")
	case len(b.names) == maxPlaces:
		return r.fault(column, fmt.Sprintf("%.40q as place %d", name, maxPlaces+1),
			fmt.Sprintf("%d to %d places", MinPlaces, maxPlaces))
	}
	b.names = append(b.names, name)
	return nil
}

// matrix joins both directions. The last row is where a missing time is reported.
func (b *builder) matrix(last row) (m Matrix, err error) {
	if len(b.names) < MinPlaces {
		return m, &Error{
			last.line, 0, fmt.Sprintf("%d place", len(b.names)),
			fmt.Sprintf("%d to %d places", MinPlaces, maxPlaces),
		}
	}
	m.Names = b.names
	for range b.names {
		m.Times = append(m.Times, make([]time.Duration, len(b.names)))
	}
	for i := range b.names {
		for j := range i + 1 {
			there, ok := b.times[[2]int{i, j}]
			back, also := b.times[[2]int{j, i}]
			switch {
			case there > 0 && back > 0:
				there = (there + back) / 2
			case also: // Zeros may fill the unused triangle.
				there = max(there, back)
			case !ok && i != j:
				missing := fmt.Sprintf(
					"the round trip between %q and %q before it, in one direction at least",
					b.names[j], b.names[i])
				return Matrix{}, &Error{last.line, 0, "the end", missing}
			}
			m.Times[i][j], m.Times[j][i] = there, there
		}
	}
	return m, nil
}

// readTable reads rows of which the first one has the places, and each other one begins with a place.
func readTable(rows []row) (m Matrix, err error) {
	b := builder{times: map[[2]int]time.Duration{}}
	first := rows[0].trimmed(1)
	if !slices.ContainsFunc(first.cells, func(cell string) bool { return !isTime(cell) }) {
		return m, first.fault(0, "a row of times", "the names of the places in the first row and column")
	}
	for column := 1; column < len(first.cells); column++ {
		if at := b.place(first.cells[column]); at >= 0 {
			return m, first.fault(column, fmt.Sprintf("%q, as in column %d", first.cells[column], at+2),
				"each place once")
		}
		if err := b.add(first, column); err != nil {
			return m, err
		}
	}
	seen := map[int]int{}
	for _, r := range rows[1:] {
		from := b.place(r.cells[0])
		if from < 0 {
			return m, r.fault(0, fmt.Sprintf("%q", r.cells[0]), "a place of the first row: "+
				strings.Join(b.names, ", "))
		}
		if line, again := seen[from]; again {
			return m, r.fault(0, fmt.Sprintf("%q, as in line %d", r.cells[0], line), "each place once")
		}
		seen[from] = r.line
		for column := 1; column < len(r.cells); column++ {
			if r.cells[column] == "" || from == column-1 && r.cells[column] == "-" {
				continue
			}
			if column > len(b.names) {
				return m, r.fault(column, fmt.Sprintf("%q", r.cells[column]),
					fmt.Sprintf("%d columns as in the first row", len(b.names)+1))
			}
			if b.times[[2]int{from, column - 1}], err = r.parse(column); err != nil {
				return m, err
			}
		}
	}
	return b.matrix(rows[len(rows)-1])
}

// isList tells a list from a table: each row has two places and a time.
func isList(rows []row) bool {
	first := rows[0].trimmed(3)
	if _, is := header(first); is || len(first.cells) != 3 {
		return is
	}
	_, err := first.parse(2)
	return err == nil && first.cells[0] != "" && first.cells[1] != ""
}

// header finds the columns from, to and ms of a list by their names. Of three columns, the time may have any
// name. Of more, its column is −1 unless it has a known one.
func header(r row) (columns [3]int, is bool) {
	for i, names := range [][]string{
		{"from", "source", "src"}, {"to", "destination", "target", "dst"}, {"ms", "rtt"},
	} {
		columns[i] = slices.IndexFunc(r.cells, func(cell string) bool {
			return slices.Contains(names, strings.ToLower(cell))
		})
	}
	if len(r.cells) == 3 {
		columns[2] = 3 - columns[0] - columns[1]
	}
	table := r.cells[0] == "" // Its places may have such names.
	return columns, columns[0] >= 0 && columns[1] >= 0 && !table
}

// readList reads rows of two places and a time.
func readList(rows []row) (m Matrix, err error) {
	b := builder{times: map[[2]int]time.Duration{}}
	lines := map[[2]int]int{}
	first, last := rows[0].trimmed(3), rows[len(rows)-1]
	columns := [3]int{0, 1, 2}
	if named, is := header(first); is {
		columns, rows = named, rows[1:]
	}
	if columns[2] < 0 {
		return m, &Error{first.line, 0, "no column of round trips", "one with the name ms or rtt"}
	}
	for _, r := range rows {
		width := len(first.cells)
		if r = r.trimmed(width); len(r.cells) != width {
			return m, r.fault(min(len(r.cells), width), fmt.Sprintf("%d cells", len(r.cells)),
				"from, to and ms")
		}
		var pair [2]int
		for i, column := range columns[:2] {
			if pair[i] = b.place(r.cells[column]); pair[i] < 0 {
				pair[i] = len(b.names)
				if err := b.add(r, column); err != nil {
					return m, err
				}
			}
		}
		if line, again := lines[pair]; again {
			return m, r.fault(0,
				fmt.Sprintf("%q to %q, as in line %d", b.names[pair[0]], b.names[pair[1]], line),
				"each pair once in each direction")
		}
		lines[pair] = r.line
		if b.times[pair], err = r.parse(columns[2]); err != nil {
			return m, err
		}
	}
	return b.matrix(last)
}
