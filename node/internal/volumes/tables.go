package volumes

import (
	"io"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/cockroachdb/pebble/v2/vfs"
)

// The tables of the volumes that should be mounted, and of those that are.
const (
	Fstab     = "/etc/fstab"
	Mountinfo = "/proc/self/mountinfo"
)

// entry is a line of Fstab.
type entry struct {
	source, point string
	options       options
}

// mount is a line of Mountinfo.
type mount struct {
	parent  *mount // The mount below it. It is nil if this process cannot see that one.
	device  string
	root    string // The folder of the device that appears at the mount point.
	point   string
	options options // Those of the file system.
}

// options has the value of each option, which is empty for one such as "bind".
type options map[string]string

func parseOptions(list string) options {
	all := options{}
	for option := range strings.SplitSeq(list, ",") {
		name, value, _ := strings.Cut(option, "=")
		all[name] = value
	}
	return all
}

func (o options) has(name string) bool {
	_, found := o[name]
	return found
}

func readFstab(fs vfs.FS) (all []entry) {
	const source, point, optionList = 0, 1, 3
	for _, row := range readRows(fs, Fstab, point) {
		e := entry{source: row[source], point: row[point]}
		if len(row) > optionList {
			e.options = parseOptions(row[optionList])
		}
		all = append(all, e)
	}
	return all
}

// readMounts returns the mounts at each mount point.
func readMounts(fs vfs.FS) map[string][]mount {
	const id, parentID, device, root, point = 0, 1, 2, 3, 4
	rows := readRows(fs, Mountinfo, point)
	byID := map[string]*mount{}
	for _, row := range rows {
		options := parseOptions(row[len(row)-1])
		byID[row[id]] = &mount{device: row[device], root: row[root], point: row[point], options: options}
	}
	byPoint := map[string][]mount{}
	for _, row := range rows {
		m := *byID[row[id]]
		m.parent = byID[row[parentID]]
		byPoint[m.point] = append(byPoint[m.point], m)
	}
	return byPoint
}

// readRows returns the rows of a table that have an absolute path in a column. A table that cannot be read
// has none.
func readRows(fs vfs.FS, table string, column int) (rows [][]string) {
	f, err := fs.Open(table)
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // It was only read.
	text, _ := io.ReadAll(f)
	for line := range strings.Lines(string(text)) {
		row := strings.Fields(line)
		if len(row) <= column || strings.HasPrefix(row[0], "#") {
			continue
		}
		for i, field := range row {
			if unescaped, err := strconv.Unquote(`"` + field + `"`); err == nil { // A space is \040.
				row[i] = unescaped
			}
		}
		if filepath.IsAbs(row[column]) {
			row[column] = filepath.Clean(row[column])
			rows = append(rows, row)
		}
	}
	return rows
}
