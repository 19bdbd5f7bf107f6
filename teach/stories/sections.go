package stories

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// section is a heading of a story.md with the lines below it.
type section struct {
	line    int
	heading string
	prose   []string // Empty lines part its paragraphs.
	entries []entry
}

// entry is an indented line "key: value". The key is in lower case.
type entry struct {
	line       int
	key, value string
}

const (
	stepKeys = "do, until, expect, mark, notes, right, wrong, beside"
	taskKeys = "from, keep, goal, hint, how, do, until, expect"
)

// sections splits a story.md. The first section has the title.
func sections(source string) (all []section, err error) {
	if source, err = uncommented(source); err != nil {
		return nil, err
	}
	for n, raw := range strings.Split(source, "\n") {
		line := strings.TrimSpace(raw)
		heading := strings.TrimLeft(line, "#")
		depth := len(line) - len(heading)
		switch {
		case len(all) == 0 && line == "":
		case len(all) == 0 && (depth != 1 || heading == ""):
			return nil, atLine(n+1, "%.40q: expected the title first, as in # A lost message", line)
		case len(all) == 0, depth == 2 && heading != "":
			all = append(all, section{line: n + 1, heading: strings.TrimSpace(heading)})
		case depth > 0:
			return nil, atLine(n+1, "%.40q: expected the heading of a step, as in ## The crash", line)
		default:
			if err := all[len(all)-1].add(n+1, raw); err != nil {
				return nil, err
			}
		}
	}
	if len(all) == 0 {
		return nil, atLine(1, "the file is empty: expected a title, as in # A lost message")
	}
	return all, nil
}

var (
	// codeOrComment matches `code`, or a comment with the spaces behind it.
	codeOrComment = regexp.MustCompile("`[^`\n]*`|(?s:<!--.*?)(?:-->[ \t]*|$)")
	// item matches the beginning of an item of a list.
	item = regexp.MustCompile(`^(?:[-+*]|\d{1,2}[.)])\s`)
)

// uncommented drops the comments of Markdown. The other lines keep their numbers.
func uncommented(source string) (_ string, err error) {
	rest := codeOrComment.ReplaceAllStringFunc(source, func(found string) string {
		if found[0] == '`' {
			return found
		}
		if !strings.Contains(found, "-->") {
			err = atLine(1+strings.Count(source[:len(source)-len(found)], "\n"),
				"a comment without an end: expected --> behind it, or backticks around <!--")
		}
		return strings.Repeat("\n", strings.Count(found, "\n"))
	})
	return rest, err
}

func (s *section) add(number int, raw string) error {
	line := strings.TrimSpace(raw)
	indented := line != "" && strings.IndexFunc(raw, unicode.IsSpace) == 0
	key, value, _ := strings.Cut(line, ":")
	switch {
	case !indented && value != "" && slices.Contains(strings.Split(stepKeys+", "+taskKeys, ", "), key):
		return atLine(number, "%.40q is not indented: expected four spaces before a key", line)
	case !indented && item.MatchString(line): // Each item is a paragraph.
		s.prose = append(s.prose, "", line)
	case !indented:
		s.prose = append(s.prose, line)
	case value == "":
		return atLine(number, "%.40q: expected a key, a colon and a value; text is not indented", line)
	default:
		key = strings.ToLower(strings.TrimSpace(key))
		s.entries = append(s.entries, entry{number, key, strings.TrimSpace(value)})
	}
	return nil
}

// text has each paragraph in one line, and an empty line between two paragraphs.
func (s *section) text() string {
	var paragraphs []string
	for p := range strings.SplitSeq(strings.Join(s.prose, "\n"), "\n\n") {
		if p = strings.TrimSpace(p); p != "" {
			paragraphs = append(paragraphs, strings.ReplaceAll(p, "\n", " "))
		}
	}
	return strings.Join(paragraphs, "\n\n")
}
