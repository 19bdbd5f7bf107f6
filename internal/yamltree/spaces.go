package yamltree

import (
	"strings"
	"unicode"
)

// unseen are characters without a width, which text copied from web pages and chats has.
const unseen = "\u200b\u2060\ufeff"

// Odd says whether a character looks like a space or like nothing, and is neither to YAML.
func Odd(r rune) bool {
	return r != ' ' && unicode.Is(unicode.Zs, r) || strings.ContainsRune(unseen, r)
}

// Straighten puts ordinary spaces where odd ones stand between the parts of YAML, not in the middle of a
// text.
func Straighten(text string) string {
	if !strings.ContainsFunc(text, Odd) {
		return text
	}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		body := strings.TrimFunc(line, func(r rune) bool { return r == ' ' || Odd(r) })
		indent, _, _ := strings.Cut(line, body)
		key, value, found := strings.Cut(body, ":")
		if found && strings.IndexFunc(value, Odd) == 0 {
			body = key + ": " + strings.TrimLeftFunc(value, func(r rune) bool { return r == ' ' || Odd(r) })
		}
		lines[i] = strings.Map(func(r rune) rune {
			if strings.ContainsRune(unseen, r) {
				return -1
			}
			return ' '
		}, indent) + body
	}
	return strings.Join(lines, "\n")
}
