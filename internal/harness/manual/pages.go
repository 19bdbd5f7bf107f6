package manual

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

// Place is a line of a file.
type Place struct {
	File string
	Line int
}

func (p Place) String() string { return fmt.Sprintf("%s:%d", p.File, p.Line) }

// placeOf is the place of a byte in the text of a file.
func placeOf(file, text string, offset int) Place {
	return Place{file, 1 + strings.Count(text[:offset], "\n")}
}

// maxText is the size of the largest file that is read, in bytes. A larger one is a built program.
const maxText = 1 << 20

// walk visits the files with one of the extensions. It leaves out what nobody writes by hand: recorded data,
// installed packages, and hidden folders other than .ci.
func walk(tree fs.FS, extensions []string, visit func(file, text string)) error {
	return fs.WalkDir(tree, ".", func(file string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		name := d.Name()
		hidden := strings.HasPrefix(name, ".") && name != "." && name != ".ci"
		if d.IsDir() && (hidden || name == "testdata" || name == "node_modules") {
			return fs.SkipDir
		}
		if !d.Type().IsRegular() || !slices.Contains(extensions, path.Ext(name)) {
			return nil
		}
		info, err := d.Info()
		if err != nil || info.Size() > maxText {
			return err
		}
		text, err := fs.ReadFile(tree, file)
		if err == nil {
			visit(file, string(text))
		}
		return err
	})
}

// page has the text of a Markdown file twice. Each copy keeps the lines of one kind, and has the others
// empty, so lines keep their numbers.
type page struct{ prose, code string }

// span is code within prose. It may go on in the next line, but not in the next paragraph.
var span = regexp.MustCompile("``(?:[^`\n]|`[^`\n])+``|`[^`\n]+(?:\n[^`\n]+)*`")

func parse(text string) page {
	var prose, code strings.Builder
	fenced, mayIndent := false, true // Indented code cannot interrupt a paragraph.
	for line := range strings.SplitSeq(text, "\n") {
		bare := strings.TrimSpace(line)
		switch {
		case strings.HasPrefix(bare, "```"):
			fenced, mayIndent = !fenced, true
		case fenced || mayIndent && strings.HasPrefix(line, "    "):
			code.WriteString(line)
		default:
			prose.WriteString(line)
			mayIndent = bare == "" || strings.HasPrefix(line, "#")
		}
		prose.WriteByte('\n')
		code.WriteByte('\n')
	}
	return page{prose.String(), code.String()}
}
