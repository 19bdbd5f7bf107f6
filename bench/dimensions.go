package bench

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"paxon/internal/tooling/grid"
)

// dimension is one thing that settings differ in.
type dimension struct {
	name  string
	value string // Of the first setting that has one.
	of    func(Setting) string
}

type dimensions []dimension

// dimensions are those in which the points of a report differ, and those that they share. The load
// is always among the first.
func (r Report) dimensions() (varying, constant dimensions) {
	limited := slices.ContainsFunc(r.Points, func(p Point) bool { return p.Bandwidth > 0 })
	for _, d := range []dimension{
		{name: "fault", of: func(s Setting) string { return s.Fault.title() }},
		{name: "processes", of: func(s Setting) string { return strconv.Itoa(s.Processes) }},
		{name: "variant", of: r.title},
		{name: "fsync", of: Setting.fsync},
		{name: "TLS", of: paxonOnly(func(s Setting) string { return onOff(s.TLS) })},
		{name: "in one process", of: func(s Setting) string { return onOff(s.InProcess) }},
		{name: "window", of: paxonOnly(func(s Setting) string { return strconv.FormatUint(s.Window, 10) })},
		{name: "batch", of: paxonOnly(func(s Setting) string { return byteSize(s.Batch) })},
		{name: "bandwidth", of: func(s Setting) string { return s.linkRate().String() }},
		{name: "at", of: func(s Setting) string { return string(s.At) }},
		{name: "size", of: func(s Setting) string { return byteSize(s.Size) }},
		{name: "keys", of: Setting.keys},
		{name: "conflicts", of: func(s Setting) string { return percent(s.Mix.Conflicts, s.keyed()) }},
		{name: "locality", of: func(s Setting) string { return percent(s.Mix.Locality, s.Mix.Homed) }},
		{name: "reads", of: func(s Setting) string { return percent(s.Mix.Reads, s.keyed()) }},
		{name: "load", of: Setting.Load},
	} {
		if d.name == "fault" && !r.faulty() || d.name == "at" && r.faulty() ||
			d.name == "bandwidth" && !limited {
			continue
		}
		for _, p := range r.Points {
			d.value = cmp.Or(d.value, d.of(p.Setting))
		}
		same := func(p Point) bool { v := d.of(p.Setting); return v == d.value || v == "" }
		if d.name != "load" && !slices.ContainsFunc(r.Points, func(p Point) bool { return !same(p) }) {
			if slices.ContainsFunc(r.Points, func(p Point) bool { return d.of(p.Setting) == "" }) {
				d.name = "Paxon's " + d.name
			}
			if d.value != "" {
				constant = append(constant, d)
			}
			continue
		}
		varying = append(varying, d)
	}
	return varying, constant
}

// title is the name of the variant, or that of another system for people.
func (r Report) title(s Setting) string {
	if s.System != "" && r.Conditions.Others != nil {
		if info, err := SystemNamed(r.Conditions.Systems, s.System); err == nil {
			return info.Title
		}
	}
	return s.who()
}

// fsync says whether the processes fsync, and that some have no reason to.
func (s Setting) fsync() string {
	if s.Volatile {
		return "none"
	}
	return onOff(s.Fsync)
}

// keys describes those of a load that has a number of them.
func (s Setting) keys() string {
	if s.Mix.Keys == 0 {
		return ""
	}
	return fmt.Sprintf("%d (%s)", s.Mix.Keys, s.Mix.Distribution)
}

// percent writes a share, if a setting has it.
func percent(share float64, has bool) string {
	if !has {
		return ""
	}
	return fmt.Sprintf("%g %%", share)
}

// paxonOnly leaves out what other systems do not have.
func paxonOnly(of func(Setting) string) func(Setting) string {
	return func(s Setting) string {
		if s.System != "" {
			return ""
		}
		return of(s)
	}
}

// names are those of all.
func (ds dimensions) names() []string {
	var names []string
	for _, d := range ds {
		names = append(names, d.name)
	}
	return names
}

// values are those of a setting.
func (ds dimensions) values(s Setting) []string {
	var all []string
	for _, d := range ds {
		all = append(all, d.of(s))
	}
	return all
}

// rowName is what the tables call the row of a setting.
func (r Report) rowName(s Setting) string {
	varying, _ := r.dimensions()
	return strings.Join(varying.values(s), " ")
}

// pointTable is a table whose rows begin with the dimensions that tell their settings apart.
type pointTable struct {
	*grid.Table
	varying dimensions
	rows    int
}

// table makes one with the varying dimensions of the report.
func (r Report) table(columns ...string) *pointTable {
	varying, _ := r.dimensions()
	return varying.table(0, columns...)
}

// table makes one in which so many further columns name the rows.
func (ds dimensions) table(keys int, columns ...string) *pointTable {
	return &pointTable{Table: newTable(len(ds)+keys, append(ds.names(), columns...)...), varying: ds}
}

func (t *pointTable) add(s Setting, cells ...any) { t.addNamed(t.varying.values(s), cells...) }

func (t *pointTable) addNamed(names []string, cells ...any) {
	var row []any
	for _, name := range names {
		row = append(row, name)
	}
	t.Add(append(row, cells...)...)
	t.rows++
}

// text is the table below a title, or nothing if it has no rows.
func (t *pointTable) text(title string, width int) string {
	if t.rows == 0 {
		return ""
	}
	return title + t.Fit(width) + "\n"
}
