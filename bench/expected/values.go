package expected

import (
	"embed"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"math"
	"path/filepath"
	"strconv"

	"paxon/internal/text"
	"paxon/internal/tooling/output"
)

//go:embed *.csv
var files embed.FS

// Paxon has the files of this repository.
func Paxon() fs.FS { return files }

// Point is a point of a line, or a cell of a table.
type Point struct {
	Line, At string
	Values   []float64 // One for each repetition.
}

// Read returns the points that a chart or a table should have. The error is an fs.PathError, one of
// package text or of csv, or names the line of a mistake.
func Read(from fs.FS, name string) (points []Point, err error) {
	name += ".csv"
	f, err := from.Open(name)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	lines := csv.NewReader(text.NewReader(f))
	lines.FieldsPerRecord = -1
	for {
		fields, err := lines.Read()
		if errors.Is(err, io.EOF) {
			return points, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
		number, _ := lines.FieldPos(0)
		const before = 2
		if len(fields) <= before {
			return nil, fmt.Errorf("%s, line %d: %d fields: expected a line, its place along X, and one "+
				"value or more", name, number, len(fields))
		}
		p := Point{Line: fields[0], At: fields[1]}
		for _, field := range fields[before:] {
			v, err := strconv.ParseFloat(field, 64)
			if err != nil || math.IsNaN(v) || math.IsInf(v, 0) {
				return nil, fmt.Errorf("%s, line %d: %q: expected a number", name, number, field)
			}
			p.Values = append(p.Values, v)
		}
		points = append(points, p)
	}
}

// Write writes the file of a chart or a table into an existing directory. It replaces an older one when it is
// complete.
func Write(dir, name string, points []Point) error {
	return output.Write(filepath.Join(dir, name+".csv"), output.Public, func(to io.Writer) error {
		lines := csv.NewWriter(to)
		for _, p := range points {
			fields := []string{p.Line, p.At}
			for _, v := range p.Values {
				fields = append(fields, strconv.FormatFloat(v, 'g', -1, 64))
			}
			if err := lines.Write(fields); err != nil {
				return err
			}
		}
		lines.Flush()
		return lines.Error()
	})
}
