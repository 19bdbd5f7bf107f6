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
	// quotation is a heading in quotation marks before its page. In a Go string, the marks are escaped.
	quotation = regexp.MustCompile(`"([^"\\]+)\\?"\s+(?:in|of)\s+(docs/[\w/-]+\.md)`)
	// wrap is where a comment or a sum of Go strings goes on in the next line.
	wrap     = regexp.MustCompile("\n[ \t]*(?://|#)|[\"`] ?\\+\n[ \t]*[\"`]")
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
// of Markdown files, and each path of a page below docs in source, scripts and code blocks. Such a path
// names a heading by an anchor, or follows it as in: see "A disk is full" in docs/recovery.md.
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

// citations lists the paths of pages in a text, and then the headings that it quotes.
func citations(file, text string) (all []reference) {
	for _, at := range citation.FindAllStringIndex(text, -1) {
		to, anchor, _ := strings.Cut(text[at[0]:at[1]], "#")
		all = append(all, reference{placeOf(file, text, at[0]), to, anchor})
	}
	if len(all) == 0 {
		return nil
	}
	return append(all, quotations(file, text)...)
}

func quotations(file, text string) (all []reference) {
	text = wrap.ReplaceAllString(text, "\n") // The lines keep their numbers.
	for _, at := range quotation.FindAllStringSubmatchIndex(text, -1) {
		words := strings.Fields(text[at[2]:at[3]])
		anchor := anchorOf(strings.Join(words, " "))
		all = append(all, reference{placeOf(file, text, at[0]), text[at[4]:at[5]], anchor})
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
		name := anchorOf(h[1])
		if seen[name]++; seen[name] > 1 {
			name = fmt.Sprintf("%s-%d", name, seen[name]-1)
		}
		all = append(all, name)
	}
	return all
}

func anchorOf(title string) string {
	spoken := unspoken.ReplaceAllString(strings.ToLower(title), "")
	return strings.ReplaceAll(spoken, " ", "-")
}
