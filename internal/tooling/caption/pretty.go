package caption

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"paxon/internal/traced"
	"paxon/register"
	"paxon/seasons/hash"
	"paxon/tob"
)

// Shorten cuts a text to a number of runes, at least one. An ellipsis marks the cut.
func Shorten(text string, most int) string {
	if utf8.RuneCountInString(text) <= most {
		return text
	}
	runes := []rune(text)
	return string(runes[:max(most-1, 0)]) + "…"
}

// Pretty shows a trace's text to people. A batch becomes its messages, and a long value its beginning.
// A hash becomes that word, and other binary values their length.
func Pretty(text string) string {
	var b strings.Builder
	for text = traced.Plain(text); ; {
		before, _, found := strings.Cut(text, `"`)
		b.WriteString(strings.Map(visible, before))
		if !found {
			return b.String()
		}
		text = text[len(before):]
		quoted, err := strconv.QuotedPrefix(text)
		if err != nil {
			if begins, _, escaped := strings.Cut(text, `\`); escaped { // The text ends within a value.
				text = begins + "…"
			}
			b.WriteString(strings.Map(visible, text))
			return b.String()
		}
		text = text[len(quoted):]
		shown, rest := prettyValue(quoted, text)
		b.WriteString(shown)
		text = rest
	}
}

// prettyValue shows one value. If only its beginning is there, the text after it starts with "…(" and the
// length.
func prettyValue(quoted, after string) (shown, rest string) {
	const most = 10
	value, err := strconv.Unquote(quoted)
	if err != nil {
		return quoted, after
	}
	length, beyond, cut := strings.Cut(after, ")")
	cut = cut && strings.HasPrefix(length, "…(")
	if hash.Is(register.Value(value)) {
		return "hash", after
	}
	if !printable(value) {
		described := tob.Describe(register.Value(value))
		switch {
		case cut:
			return strings.TrimPrefix(length, "…("), beyond
		case described == register.Value(value).String():
			return strconv.Itoa(len(value)) + " bytes", after
		case described == "no-op":
			return described, after
		default:
			return Pretty(described), after
		}
	}
	if begins := strings.TrimRight(value, "."); cut || len(begins)+3 < len(value) { // Padded.
		value = begins + "…"
	}
	if cut {
		after = beyond
	}
	return strconv.Quote(Shorten(value, most)), after
}

// visible replaces a rune that cannot be printed.
func visible(r rune) rune {
	if r == utf8.RuneError || !unicode.IsGraphic(r) && r != '\n' && r != '\t' {
		return '?'
	}
	return r
}

func printable(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool {
		return r == utf8.RuneError || !unicode.IsPrint(r)
	})
}

// Token is the quotation, word or single byte at the beginning of a text that is not empty.
func Token(text string) string {
	if quote := text[0]; quote == '"' || quote == '`' {
		for i := 1; i < len(text); i++ {
			if text[i] == quote {
				return text[:i+1]
			}
			if text[i] == '\\' && quote == '"' {
				i++
			}
		}
	}
	rest := strings.TrimLeftFunc(text, func(r rune) bool {
		return unicode.IsLetter(r) || unicode.IsDigit(r) || r == '_'
	})
	return text[:max(len(text)-len(rest), 1)]
}
