package labcmd

import (
	"cmp"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"

	"paxon/internal/text"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
)

// row is the grade of a submission.
type row struct {
	Submission string       `json:"submission"`
	Lab        any          `json:"lab"`   // A number, zero for the task of a story, or the project's name.
	Points     *int         `json:"score"` // Nil if the submission was not judged.
	Most       int          `json:"max_score"`
	Marks      []judge.Mark `json:"tests"`
	Hints      int          `json:"hints"`
	// Interventions and Rank are those of a successful adversary.
	Interventions int      `json:"interventions,omitempty"`
	Rank          int      `json:"rank,omitempty"`
	Note          string   `json:"output"`
	Trouble       string   `json:"not_judged,omitempty"`
	Omitted       []string `json:"left_out,omitempty"`
	student       string
}

// rank puts the shortest schedule first. Equal lengths share a rank.
func rank(rows []*row) {
	for _, r := range rows {
		r.Rank = min(1, r.Interventions)
		for _, other := range rows {
			if 0 < other.Interventions && other.Interventions < r.Interventions {
				r.Rank++
			}
		}
	}
}

// number is the cell for some points of a row.
func (r row) number(points *int) string {
	if r.Points == nil {
		return ""
	}
	return strconv.Itoa(*points)
}

// cells are the headings and the cells of a row.
func (r row) cells() (headings, cells []string) {
	add := func(heading, cell string) { headings, cells = append(headings, heading), append(cells, cell) }
	add("submission", text.Inert(r.Submission))
	add("lab", fmt.Sprint(r.Lab))
	add("points", r.number(r.Points))
	add("of", strconv.Itoa(r.Most))
	for _, m := range r.Marks {
		add(text.Inert(fmt.Sprintf("%s (%d)", m.Name, m.Most)), r.number(&m.Points))
	}
	if n, _ := r.Lab.(int); n > 0 && labs.All()[n-1].Link != "" {
		// An empty cell sorts last, and a zero first.
		add("interventions", strings.TrimPrefix(strconv.Itoa(r.Interventions), "0"))
		add("rank", strings.TrimPrefix(strconv.Itoa(r.Rank), "0"))
	}
	add("hints", strconv.Itoa(r.Hints))
	add("note", text.Inert(r.Note))
	add("student", text.Inert(r.student))
	return headings, cells
}

func (r row) writeCSV(out io.Writer, withHeadings bool) error {
	headings, cells := r.cells()
	if withHeadings {
		return csv.NewWriter(out).WriteAll([][]string{headings, cells})
	}
	return csv.NewWriter(out).WriteAll([][]string{cells})
}

// writeJSON writes one object in one line. So the output for one submission is one JSON document.
func (r row) writeJSON(out io.Writer) error {
	if r.Points == nil {
		r.Marks = []judge.Mark{}
	}
	return json.NewEncoder(out).Encode(r)
}

// writeSummary writes a line for people. Width is that of the longest name of a submission.
func (r row) writeSummary(out io.Writer, width int) error {
	line := fmt.Sprintf("%-*s  %3s of %d  %s",
		width, text.OneLine(r.Submission), cmp.Or(r.number(r.Points), "–"), r.Most, text.OneLine(r.Note))
	_, err := fmt.Fprintln(out, strings.TrimSpace(line))
	return err
}
