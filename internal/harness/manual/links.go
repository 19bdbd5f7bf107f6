package manual

import (
	"fmt"
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
)

var (
	link     = regexp.MustCompile(`(?m)(?:\]\(|^\[[^\]]+\]: +)([^)\s]+)`)
	citation = regexp.MustCompile(`docs/[\w/-]+\.md(?:#[\w-]+)?`)
	external = regexp.MustCompile(`^[a-z]+:`)
	heading  = regexp.MustCompile(`(?m)^#+ +(.*)$`)
	// unspoken is what an anchor leaves out of its heading: the targets of links, and punctuation.
	unspoken = regexp.MustCompile(`\]\([^)]*\)|[^\pL\pN _-]`)
)

// reference is a link or a citation. Its file is a path from the root of the tree.
type reference struct {
	at           Place
	file, anchor string
}

// BrokenLinks describes each reference to a file or a heading that the tree lacks. References are the links
// of Markdown files, and each path of a page below docs in source, scripts and code blocks.
func BrokenLinks(tree fs.FS) ([]string, error) {
	var all []reference
	anchors := map[string][]string{}
	sources := []string{".md", ".go", ".ts", ".txt", ".sh", ".yaml", ".yml", ".json", ".service", ""}
	err := walk(tree, sources, func(file, text string) {
		if path.Ext(file) != ".md" {
			all = append(all, citations(file, text)...)
			return
		}
		p := parse(text)
		anchors[file] = p.anchors()
		all = slices.Concat(all, p.links(file), citations(file, p.code))
	})
	var broken []string
	for _, r := range all {
		known, isPage := anchors[r.file]
		if _, lacks := fs.Stat(tree, r.file); lacks != nil {
			broken = append(broken, fmt.Sprintf("%v: there is no file %s", r.at, r.file))
		} else if isPage && r.anchor != "" && !slices.Contains(known, r.anchor) {
			broken = append(broken, fmt.Sprintf("%v: %s has no heading #%s: expected one of %s",
				r.at, r.file, r.anchor, strings.Join(known, ", ")))
		}
	}
	return broken, err
}

func citations(file, text string) (all []reference) {
	for _, at := range citation.FindAllStringIndex(text, -1) {
		to, anchor, _ := strings.Cut(text[at[0]:at[1]], "#")
		all = append(all, reference{placeOf(file, text, at[0]), to, anchor})
	}
	return all
}

// links lists the links of the page in a file, without those to other hosts.
func (p page) links(file string) (all []reference) {
	text := span.ReplaceAllStringFunc(p.prose, func(code string) string {
		return "code" + strings.Repeat("\n", strings.Count(code, "\n"))
	})
	for _, at := range link.FindAllStringSubmatchIndex(text, -1) {
		target := text[at[2]:at[3]]
		if external.MatchString(target) {
			continue
		}
		r := reference{at: placeOf(file, text, at[2]), file: file}
		var to string
		if to, r.anchor, _ = strings.Cut(target, "#"); to != "" {
			r.file = path.Join(path.Dir(file), to)
		}
		all = append(all, r)
	}
	return all
}

// anchors has a name for each heading. Repetitions of a name end in -1, -2 and so on.
func (p page) anchors() (all []string) {
	seen := map[string]int{}
	for _, h := range heading.FindAllStringSubmatch(p.prose, -1) {
		name := strings.ReplaceAll(unspoken.ReplaceAllString(strings.ToLower(h[1]), ""), " ", "-")
		if seen[name]++; seen[name] > 1 {
			name = fmt.Sprintf("%s-%d", name, seen[name]-1)
		}
		all = append(all, name)
	}
	return all
}
