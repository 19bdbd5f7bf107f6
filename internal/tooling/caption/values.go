package caption

import (
	"strconv"
	"strings"
)

// Value shows a value or a batch as a label does.
func Value(text string) string {
	const longest = 16
	return Bare(text, longest)
}

// Bare shows a value or a batch without quotes and brackets, in a number of runes.
func Bare(text string, most int) string {
	text = Pretty(text)
	if text == "[]" {
		return "no-op"
	}
	var b strings.Builder
	for text != "" {
		word := Token(text)
		text = text[len(word):]
		if unquoted, err := strconv.Unquote(word); err == nil && unquoted != "" {
			b.WriteString(unquoted)
		} else if word != "[" && word != "]" {
			b.WriteString(word)
		}
	}
	return Shorten(b.String(), most)
}

// Messages names each message of the batch in a text, or a configuration by its members, as p1+p3.
// Whole is the name of any other value, and of a batch with one message.
func Messages(text, whole string) (all []string) {
	text = Pretty(text)
	if _, members, is := strings.Cut(text, ": members=["); is {
		members, _, _ = strings.Cut(members, "]")
		return []string{strings.ReplaceAll(members, " ", "+")}
	}
	_, batch, _ := strings.Cut(text, `["`)
	for batch = `"` + batch; strings.HasPrefix(batch, `"`); {
		quoted, err := strconv.QuotedPrefix(batch)
		if err != nil {
			break
		}
		all, batch = append(all, Bare(quoted, LongestUnknown)), strings.TrimPrefix(batch[len(quoted):], " ")
	}
	if len(all) < 2 {
		return []string{whole}
	}
	return all
}
