package stories

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"

	"paxon/internal/yamltree"
	"paxon/teach"
)

const (
	mostLectureBytes = 64 << 10
	mostMinutes      = 600 // Of one part.
)

// Topics lists the slides that a lecture can have beside its stories.
func Topics() []string {
	return []string{
		"problem", "algorithm", "proof", "parts", "summary", "pause", "living", "raft", "log",
		"cas-idea", "cas-algorithm", "cas-summary",
	}
}

// ReadLecture reads a lecture in YAML, of at most 64 KiB. Its stories must be among the known ones. Errors
// begin with the name of the file.
func ReadLecture(name string, data []byte, known []teach.Story) (teach.Lecture, error) {
	source, err := decode(name, data, mostLectureBytes)
	if err != nil {
		return teach.Lecture{}, err
	}
	l, err := parseLecture(source, known)
	if err != nil {
		return teach.Lecture{}, fmt.Errorf("%s: %w%s", name, err, oddSpace(source))
	}
	return l, nil
}

// oddSpace names the first character of a lecture that looks like a space, and stands beside a dash, a key
// or a value. It is empty if there is none.
func oddSpace(source string) string {
	for n, line := range strings.Split(yamltree.Straighten(source), "\n") {
		at := strings.IndexFunc(line, yamltree.Odd)
		if at < 0 {
			continue
		}
		before := strings.TrimLeft(line[:at], "- ")
		if !strings.Contains(before, " ") || strings.ContainsAny(before, "{[") {
			r, _ := utf8.DecodeRuneInString(line[at:])
			return fmt.Sprintf("; line %d has the character %U: expected an ordinary space", n+1, r)
		}
	}
	return ""
}

func parseLecture(source string, known []teach.Story) (l teach.Lecture, _ error) {
	source = yamltree.Straighten(source)
	root, err := document(source)
	if err != nil {
		return l, err
	}
	values, err := mapping(root, []string{"title", "parts"}, "summary", "before", "after")
	if err != nil {
		return l, err
	}
	for _, field := range []struct {
		key  string
		text *string
	}{{"title", &l.Title}, {"summary", &l.Summary}, {"before", &l.Before}, {"after", &l.After}} {
		if *field.text, err = scalar(values[field.key]); err != nil {
			return l, err
		}
	}
	parts, is := values["parts"].(*ast.SequenceNode)
	if !is || len(parts.Values) == 0 {
		return l, atLine(lineOf(values["parts"]), "no parts: expected a list, as in - story: NAME")
	}
	for _, node := range parts.Values {
		part, err := parsePart(node, known)
		if err != nil {
			return l, err
		}
		l.Parts = append(l.Parts, part)
	}
	return l, nil
}

func parsePart(node ast.Node, known []teach.Story) (p teach.Part, _ error) {
	values, err := mapping(node, []string{"minutes"}, "story", "slides", "notes")
	if err != nil {
		return p, err
	}
	name, badName := scalar(values["story"])
	topic, badTopic := scalar(values["slides"])
	minutes, badMinutes := scalar(values["minutes"])
	notes, badNotes := scalar(values["notes"])
	if err := errors.Join(badName, badTopic, badMinutes, badNotes); err != nil {
		return p, err
	}
	switch p.Slides, p.Notes = strings.ToLower(topic), notes; {
	case (name == "") == (topic == ""):
		return p, atLine(lineOf(node), "a part: expected either a story or slides")
	case name != "":
		story, err := named(name, known)
		if p.Story = story.Name; err != nil {
			return p, atLine(lineOf(values["story"]), "%v", err)
		}
	case !slices.Contains(Topics(), p.Slides):
		return p, atLine(lineOf(values["slides"]), "slides: %.20q: expected one of %s", topic,
			strings.Join(Topics(), ", "))
	}
	if p.Minutes, err = strconv.Atoi(minutes); err != nil || p.Minutes < 1 || p.Minutes > mostMinutes {
		return p, atLine(lineOf(values["minutes"]), "minutes: %.20q: expected a whole number from 1 to %d",
			minutes, mostMinutes)
	}
	return p, nil
}

// named finds a story by its name, in any case.
func named(name string, known []teach.Story) (teach.Story, error) {
	var names []string
	for _, s := range known {
		if strings.EqualFold(s.Name, name) {
			return s, nil
		}
		names = append(names, s.Name)
	}
	return teach.Story{}, fmt.Errorf("the story %.40q: expected one of %s", name, strings.Join(names, ", "))
}

// document parses a text that has one YAML document.
func document(source string) (ast.Node, error) {
	file, err := yamltree.Parse(source)
	if syntax, is := errors.AsType[yaml.Error](err); is && syntax.GetToken() != nil {
		return nil, atLine(syntax.GetToken().Position.Line,
			"%s: expected YAML; indent with spaces, and quote a text that has a colon", syntax.GetMessage())
	} else if err != nil {
		return nil, err
	}
	documents := slices.DeleteFunc(file.Docs, func(d *ast.DocumentNode) bool {
		return d.Body == nil || d.Body.Type() == ast.DirectiveType
	})
	switch len(documents) {
	case 0:
		return nil, atLine(1, "the file is empty: expected the keys title, parts")
	case 1:
		return documents[0].Body, nil
	}
	return nil, atLine(lineOf(documents[1].Body), "a second document: expected one lecture in a file")
}

// mapping returns the values of a node by their keys, in lower case.
func mapping(node ast.Node, needed []string, optional ...string) (map[string]ast.Node, error) {
	keys, values := slices.Concat(needed, optional), map[string]ast.Node{}
	expected := "expected the keys " + strings.Join(keys, ", ")
	pairs, is := node.(*ast.MappingNode)
	if !is {
		return nil, atLine(lineOf(node), "a value without a key: %s", expected)
	}
	for _, pair := range pairs.Values {
		key := strings.ToLower(pair.Key.GetToken().Value)
		if !slices.Contains(keys, key) || values[key] != nil {
			return nil, atLine(lineOf(pair.Key), "the key %.20q: %s, each once", key, expected)
		}
		if pair.Value.Type() != ast.NullType {
			values[key] = pair.Value
		}
	}
	for _, key := range needed {
		if values[key] == nil {
			return nil, atLine(lineOf(node), "no value for %s: %s", key, expected)
		}
	}
	return values, nil
}

// scalar is the text of a node as it was typed. It is empty for nil.
func scalar(node ast.Node) (string, error) {
	switch node := node.(type) {
	case nil:
		return "", nil
	case *ast.LiteralNode:
		return strings.TrimSpace(node.Value.Value), nil
	case *ast.StringNode, *ast.IntegerNode, *ast.FloatNode, *ast.BoolNode:
		return node.GetToken().Value, nil
	}
	return "", atLine(lineOf(node), "a YAML %s: expected a text; put it in quotes", node.Type().YAMLName())
}

func lineOf(node ast.Node) int { return node.GetToken().Position.Line }
