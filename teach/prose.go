package teach

import (
	"math"
	"slices"
	"strconv"
	"strings"
)

// This file finds the beginning and the end of a link in a text, such as a homework with a name below it.
// Mail may break a link at any byte, so a line break alone does not end it.

// unquoted returns a text without the indents and the quotation marks of mail. Its line breaks stay, except
// within a percent-encoded byte.
func unquoted(text string) string {
	var whole []byte
	for line := range strings.Lines(text) {
		lastTwo := whole[max(0, len(whole)-2):]
		needsBreak := len(whole) > 0 && whole[len(whole)-1] != '\n' && !slices.Contains(lastTwo, '%')
		if needsBreak {
			whole = append(whole, '\n')
		}
		whole = append(whole, strings.TrimSpace(strings.TrimLeft(line, "> "))...)
	}
	return string(whole)
}

func unbroken(text string) string { return strings.ReplaceAll(text, "\n", "") }

// fromFragment returns a text from the fragment of its link on. Of several links it takes the first with
// interventions, because a homework may quote the link of its task too.
func fromFragment(text string) string {
	for _, precedes := range []func(before string) bool{endsWithHash, endsWithWord, endsWithEncodedHash} {
		links := splitAtLinks(text, precedes)
		if len(links) > 0 {
			return links[max(0, slices.IndexFunc(links, hasInterventions))]
		}
	}
	// A link that was written by hand may begin with any key.
	if _, fragment, found := strings.Cut(text, "#"); found {
		return fragment
	}
	page, fragment, found := strings.Cut(text, "%23")
	if found && !strings.Contains(page, "=") { // After a key, the # is part of a value.
		return fragment
	}
	return text
}

// splitAtLinks cuts a text before each first key of a link, and drops the part before the first link.
func splitAtLinks(text string, precedes func(before string) bool) (links []string) {
	end := len(text)
	for at := len(text) - 1; at >= 0; at-- {
		if precedes(text[:at]) && hasFirstKey(text[at:]) {
			links = append(links, text[at:end])
			end = at
		}
	}
	slices.Reverse(links)
	return links
}

func endsWithHash(text string) bool        { return strings.HasSuffix(text, "#") }
func endsWithEncodedHash(text string) bool { return strings.HasSuffix(text, "%23") }

// endsWithWord reports whether a fragment without its page may follow a text.
func endsWithWord(text string) bool {
	if !strings.HasSuffix(text, "\n") {
		return text == "" || strings.HasSuffix(text, " ")
	}
	endsLine := func(separator string) bool { return strings.HasSuffix(text, separator+"\n") }
	isWrappedLink := slices.ContainsFunc([]string{"&", "%26", ";", "%3B"}, endsLine)
	return !isWrappedLink
}

// hasFirstKey reports whether a text begins as Fragment begins a link.
func hasFirstKey(text string) bool {
	const enough = 2 * len("story%3D") // Each byte may have a line of its own.
	head := decoded(unbroken(text[:min(len(text), enough)]))
	return strings.HasPrefix(head, "run=") || strings.HasPrefix(head, "story=")
}

func hasInterventions(link string) bool { return strings.Contains(decoded(unbroken(link)), "do=") }

// linkEnd follows the fields of a link, and finds the prose after them. The link of a run ends with "at=".
// In earlier releases, its hash came last.
type linkEnd struct {
	events   string // The value of "events=".
	afterDo  bool
	complete bool // The last field of a run has come.
	broken   bool // A line break has come since, so prose may have begun.
	over     bool // Prose has begun.
}

// take returns a field without the prose, or "" if all of it is prose. Raw is the field with its line breaks.
func (e *linkEnd) take(field, raw string) string {
	key, value, hasKey := strings.Cut(field, "=")
	kept := field
	switch {
	case key == "events":
		e.events = value
	case key == "do":
		e.afterDo = true
	case key == "at" && hasKey:
		_, lines, _ := strings.Cut(raw, "=")
		kept, e.complete = "at="+e.event(lines), true
	case key == "seen" && hasKey && e.afterDo:
		kept, e.complete = "seen="+value[:min(len(value), hashDigits)], true
	}
	if !e.complete {
		return field
	}
	e.broken = e.broken || strings.Contains(raw, "\n")
	e.over = kept != field || strings.ContainsAny(raw, " \t\"<>")
	mayBeProse := e.broken || e.over || !hasKey
	if mayBeProse && !isKey(key+"=") {
		return ""
	}
	return kept
}

// event returns the number that begins some lines. Digits on a further line belong to it if the run has such
// an event. Otherwise they are prose, such as a student's number. A mistyped number stays, for its error.
func (e *linkEnd) event(lines string) (number string) {
	last, err := strconv.Atoi(e.events)
	if err != nil {
		last = math.MaxInt32
	}
	for line := range strings.SplitSeq(strings.TrimPrefix(lines, "\n"), "\n") {
		rest := strings.TrimLeft(line, "0123456789")
		longer := number + strings.TrimSuffix(line, rest)
		if number == "" && (longer == "" || beginsWithLetter(rest)) {
			return line
		}
		event, err := strconv.Atoi(longer)
		isEvent := err == nil && event <= last && len(longer) == len(strconv.Itoa(event))
		if number != "" && !isEvent {
			break
		}
		number = longer
		if rest != "" {
			break
		}
	}
	return number
}

func beginsWithLetter(text string) bool {
	const lowerCase = 0x20
	return text != "" && 'a' <= text[0]|lowerCase && text[0]|lowerCase <= 'z'
}

func isKey(key string) bool {
	return slices.ContainsFunc(new(Link).slots(), func(s slot) bool { return s.key == key })
}

// hashDigits is the length of Run.Hash.
const hashDigits = 8
