package settings

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/goccy/go-yaml"

	"paxon/internal/redact"
	"paxon/internal/yamltree"
)

var shell = regexp.MustCompile(`^~(/|$)|^\$\w|/\$\w|\$\{\w+\}`)

// deceives says what was expected instead of a text that looks like another one, nothing if it does not.
func (s scalar) deceives() (expected string) {
	trimmed := strings.TrimSpace(s.typed)
	switch at := strings.IndexFunc(s.typed, yamltree.Odd); {
	case s.canonical != "" && s.canonical != s.text:
		return fmt.Sprintf("quotes around it, because YAML may read it as %s", s.canonical)
	case shell.MatchString(strings.Trim(trimmed, `"`)):
		return "it written out, because only a shell replaces ~ and $NAME; single quotes keep them"
	case at >= 0:
		r, _ := utf8.DecodeRuneInString(s.typed[at:])
		return fmt.Sprintf("ordinary spaces: it has the character %U; type \"\\u%04X\" if it is meant", r, r)
	case strings.ContainsAny(firstAndLast(trimmed), "“”„‟«»‘’‚"):
		return "quotes as on a keyboard, \" or ', or none"
	}
	return ""
}

func firstAndLast(text string) string {
	runes := []rune(text)
	if len(runes) < 2 {
		return ""
	}
	return string([]rune{runes[0], runes[len(runes)-1]})
}

// Quote writes a text such that Decode gives the same, whatever is in it.
func Quote(text string) string {
	if !strings.ContainsFunc(text, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return "'" + strings.ReplaceAll(text, "'", "''") + "'"
	}
	return strings.NewReplacer("$", `\x24`, "~", `\x7E`).Replace(strconv.Quote(text))
}

var bracketedHost = regexp.MustCompile(`: *\[[0-9a-fA-F:.]+\]:[0-9]+`)

// syntaxError says where a text is not YAML, and what the reason may be.
func syntaxError(text string, err error) error {
	if limit, is := errors.AsType[*yamltree.LimitError](err); is {
		return &Error{Line: limit.Line, Came: limit.Came, Expected: limit.Expected}
	}
	var syntax *yaml.SyntaxError
	if !errors.As(err, &syntax) || syntax.Token == nil {
		return &Error{Came: err.Error(), Expected: "YAML"}
	}
	// The text of err has the lines around the token, and takes quadratic memory for long ones.
	e := &Error{Line: syntax.Token.Position.Line, Came: syntax.Message, Expected: "YAML"}
	lines := strings.Split(text, "\n")
	if e.Line < 1 || e.Line > len(lines) {
		return e
	}
	came := lines[e.Line-1]
	e.Came, e.Expected = fmt.Sprintf("%.60q", redact.Text(came)), "YAML: "+syntax.Message
	switch trimmed := strings.TrimSpace(came); {
	case strings.HasPrefix(trimmed, "```"), strings.HasPrefix(trimmed, "~~~"):
		e.Expected = "no Markdown: remove the lines of " + trimmed[:3]
	case strings.HasPrefix(strings.TrimLeft(came, " "), "\t"):
		e.Expected = "spaces at the beginning of the line, not a tab"
	case bracketedHost.MatchString(came):
		e.Expected = "an address that begins with a bracket to be in quotes"
	case strings.Contains(came, `"`) && strings.Contains(came, `\`):
		e.Expected += "; in double quotes \\ begins an escape: take single ones"
	case strings.Contains(syntax.Message, "not allowed in this context"):
		e.Expected = "the indentation of the lines around it, and quotes around a text with \": \""
	case !strings.Contains(came, ": ") && !strings.HasSuffix(trimmed, ":"):
		e.Expected = keyAndValue
	}
	return e
}
