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
	for at := interventionsIn(text); at >= 0; at-- {
		if mayPrecedeLink(text[:at]) && hasFirstKey(text[at:]) {
			return text[at:]
		}
	}
	// Any other link cannot be told from prose about it, so it must stand alone.
	if _, fragment, found := strings.Cut(text, "#"); found {
		return fragment
	}
	page, fragment, found := strings.Cut(text, "%23")
	if found && !strings.Contains(page, "=") { // After a key, the # is part of a value.
		return fragment
	}
	return text
}

// SplitLinks divides a text into its links, each with the prose after it. ParseLink and Restore take each.
func SplitLinks(text string) (links []string) {
	text = unquoted(text)
	end := len(text)
	for at := end - 1; at >= 0; at-- {
		isInitial := text[at] == 'r' || text[at] == 's'
		if isInitial && mayPrecedeLink(text[:at]) && hasFirstKey(text[at:]) {
			links = append(links, "#"+text[at:end])
			end = at
		}
	}
	slices.Reverse(links)
	return links
}

// interventionsIn returns the index of the first "&do=" in a text, in any encoding, or −1.
func interventionsIn(text string) int {
	const longest = len("%26amp%3Bamp%3Bdo%3D")
	for at := range len(text) {
		if text[at] != '&' && text[at] != '%' {
			continue
		}
		key := strings.ReplaceAll(headOf(text[at:], longest), "amp;", "")
		if strings.HasPrefix(key, "&do=") {
			return at
		}
	}
	return -1
}

// headOf decodes at least so many bytes of a text, although each may have a line of its own.
func headOf(text string, bytes int) string { return decoded(unbroken(text[:min(len(text), 2*bytes)])) }

// mayPrecedeLink reports whether a fragment may begin after a text, with or without its page.
func mayPrecedeLink(text string) bool {
	text = strings.TrimSuffix(text, "\n")
	ends := func(separator string) bool { return strings.HasSuffix(text, separator) }
	withinLink := slices.ContainsFunc([]string{"&", "%26", ";", "%3B", "%3b"}, ends)
	return !withinLink
}

// hasFirstKey reports whether a text begins as Fragment begins a link.
func hasFirstKey(text string) bool {
	head := headOf(text, len("story%3D"))
	return strings.HasPrefix(head, "run=") || strings.HasPrefix(head, "story=")
}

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
	hasAddress := e.broken && strings.Contains(raw, "://")
	e.over = kept != field || hasAddress || strings.ContainsAny(raw, " \t\"<>")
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
