package settings

import (
	"errors"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/agnivade/levenshtein"

	"paxon/internal/redact"
)

// placeholder stands for a secret in the output of Annotate. Decode refuses it, so a copy of that output
// neither runs without the secret nor with a known one.
const placeholder = "(hidden)"

// notShown is what an error says has come, if that may be a secret.
const notShown = "a value that is not shown"

// secret reports whether a field is a secret: a text or a list of texts.
func secret(f reflect.StructField) bool { return f.Tag.Get("is") == "secret" }

// credentialPath reports whether a field is the path of a file with a credential.
func credentialPath(f reflect.StructField) bool { return f.Tag.Get("is") == "credential-path" }

// mustHaveValue reports whether a field is refused if it is given and empty. Other fields count as absent.
func mustHaveValue(f reflect.StructField) bool { return secret(f) || credentialPath(f) }

// expectedPath is what an error expects in place of a credential.
const expectedPath = "the path of a file, and not its content"

// checkPath refuses the path of a credential as checkSecret does, and also if it is a key itself.
func checkPath(text string, line int, key string) error {
	switch {
	case strings.TrimSpace(text) == "":
		return &Error{line, key, "empty", "the path of a file, or no such key"}
	case text == placeholder:
		return &Error{line, key, placeholder, "the path that this text stands for"}
	case redact.IsPEM(text):
		return &Error{line, key, notShown, expectedPath}
	}
	return nil
}

// hidden returns what Annotate writes for a secret.
func hidden(v reflect.Value) string {
	if v.Kind() == reflect.Slice {
		return "[" + strings.Join(slices.Repeat([]string{placeholder}, v.Len()), ", ") + "]"
	}
	return placeholder
}

// checkSecret refuses a secret that was given and is empty. YAML reads "#abc" and "*abc" as no value, and a
// server would then admit everybody.
func checkSecret(v reflect.Value, line int, key string) error {
	all, ok := reflect.TypeAssert[[]string](v)
	if !ok {
		all = []string{v.String()}
	}
	switch {
	case len(all) == 0, slices.Contains(all, ""):
		return &Error{line, key, "empty", "a secret in single quotes, or no such key"}
	case slices.Contains(all, placeholder):
		return &Error{line, key, placeholder, "the secret that this text stands for"}
	}
	return nil
}

// conceal removes from an error all that may quote a secret of a text.
func conceal(err error, text string, of reflect.Type) error {
	e, ok := errors.AsType[*Error](err)
	if !ok || e.Came == "empty" || e.Came == placeholder || e.Expected == expectedPath ||
		strings.HasPrefix(e.Came, "given on line") {
		return err
	}
	if before, _, found := strings.Cut(text, "PRIVATE KEY-----"); found { // Any of its lines may be quoted.
		return &Error{strings.Count(before, "\n") + 1, "", "a private key, which is not shown", expectedPath}
	}
	if e.Came == unknownKey && word.FindString(e.Key) == e.Key {
		return err
	}
	for _, f := range fields(of) {
		key := keyOf(f)
		switch {
		case !secret(f):
		case e.Key == key, (e.Key == "" || e.Came == unknownKey) && mentions(entryAt(text, e.Line), key):
			expected := "the key, a colon, a space and a secret in single quotes"
			if f.Type.Kind() == reflect.Slice {
				expected = "a list of secrets in single quotes, such as ['a', 'b']"
			}
			return &Error{e.Line, key, notShown, expected}
		case mentions(e.Came, key): // A value that has swallowed the next lines.
			return &Error{e.Line, e.Key, notShown, e.Expected}
		}
	}
	return concealPath(e, text, of)
}

// concealPath removes from an error the value of a credential's path, which may be the credential itself.
func concealPath(e *Error, text string, of reflect.Type) *Error {
	entry := entryAt(text, e.Line)
	for _, l := range leaves(of, "", nil) {
		outermost, _, _ := strings.Cut(l.key, ":")
		around := e.Key == "" || strings.HasPrefix(l.key, e.Key+":")
		switch {
		case !credentialPath(l.field):
		case e.Key == l.key:
			return &Error{e.Line, e.Key, notShown, e.Expected}
		case around && strings.HasPrefix(entry, outermost) && strings.Contains(entry, keyOf(l.field)+":"):
			expected := e.Expected
			if strings.HasPrefix(expected, "YAML") { // The parser's own message may quote the value.
				expected = "YAML, with each path in single quotes"
			}
			return &Error{e.Line, outermost, notShown, expected}
		}
	}
	return e
}

// nearCredential reports whether a key may be meant as one with a secret, or with the path of a credential.
func nearCredential(key string, of reflect.Type) bool {
	return slices.ContainsFunc(fields(of), func(f reflect.StructField) bool {
		if section(f.Type) {
			return strings.HasPrefix(key, keyOf(f)) && nearCredential(key, f.Type)
		}
		return mustHaveValue(f) && mentions(key, keyOf(f))
	})
}

var word = regexp.MustCompile(`[A-Za-z_-]+`)

// mentions reports whether a text has a key, perhaps with two wrong letters.
func mentions(text, key string) bool {
	text, key = strings.ToLower(text), strings.ToLower(key)
	near := func(w string) bool { return levenshtein.ComputeDistance(w, key) <= 2 }
	return strings.Contains(text, key) || slices.ContainsFunc(word.FindAllString(text, -1), near)
}

// entryAt returns the lines of a text from the last unindented key to a line, which counts from 1.
func entryAt(text string, line int) string {
	lines := strings.Split(text, "\n")
	end := min(max(line, 1), len(lines))
	begin := end - 1
	for begin > 0 && (strings.IndexFunc(lines[begin], unicode.IsLetter) != 0 ||
		!strings.Contains(lines[begin], ":")) {
		begin--
	}
	return strings.Join(lines[begin:end], "\n")
}
