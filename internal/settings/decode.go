package settings

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/goccy/go-yaml/ast"

	"paxon/internal/redact"
	"paxon/internal/yamltree"
)

// Error says which value of a text cannot be used.
type Error struct {
	Line int // From 1; 0 for the text as a whole.
	// Key is the one in question, empty if it is none. Below another one it is as "peers: 2".
	Key            string
	Came, Expected string
}

func (e *Error) Error() string {
	key := e.Key
	if key != "" {
		key += ": "
	}
	return fmt.Sprintf("line %d: %s%s: expected %s", e.Line, key, e.Came, e.Expected)
}

// Decode is DecodeAll with only the first mistake. The error is an *Error.
func Decode(text string, into any) (map[string]int, error) {
	lines, mistakes := DecodeAll(text, into)
	if len(mistakes) == 0 {
		return lines, nil
	}
	return lines, mistakes[0]
}

// DecodeAll reads a text into the struct that into points to, and gives the line of each key, as Error has
// them. Fields of keys without a value stay as they are. It returns one mistake for each outermost key that
// has any.
func DecodeAll(text string, into any) (lines map[string]int, mistakes []*Error) {
	text = yamltree.Straighten(text)
	d := decoder{lines: map[string]int{}, anchors: map[string]ast.Node{}}
	body, err := parse(text)
	if err == nil {
		err = d.decode(body, "", reflect.ValueOf(into).Elem())
	}
	of := reflect.TypeOf(into).Elem()
	for _, err := range append(d.passed, err) {
		found, ok := errors.AsType[*Error](err)
		if !ok {
			break
		}
		shown, _ := errors.AsType[*Error](conceal(found, text, of))
		mistakes = append(mistakes, shown)
		if shown != found || nearCredential(found.Key, of) {
			break // The next lines may be the rest of a secret.
		}
	}
	return d.lines, mistakes
}

var keyOnLine = regexp.MustCompile(`(?m)^\w+`)

// KeysIn returns the outermost keys that a text has, in lower case. If the text is no YAML, it returns the
// words that begin a line.
func KeysIn(text string) []string {
	var keys []string
	body, err := parse(yamltree.Straighten(text))
	if err == nil {
		d := decoder{anchors: map[string]ast.Node{}}
		err = d.pairs(d.resolve(body), "", "", func(name scalar, _ ast.Node) error {
			keys = append(keys, strings.ToLower(name.text))
			return nil
		})
	}
	if err != nil {
		return keyOnLine.FindAllString(strings.ToLower(text), -1)
	}
	return keys
}

// parse returns the one document of a text.
func parse(text string) (ast.Node, error) {
	file, err := yamltree.Parse(text)
	if err != nil {
		return nil, syntaxError(text, err)
	}
	var body ast.Node
	for _, document := range file.Docs {
		switch {
		case empty(document.Body):
		case body == nil:
			body = document.Body
		default:
			return nil, &Error{
				Line: line(document.Body), Came: "a second document after ---",
				Expected: "one: put the other into a file of its own",
			}
		}
	}
	if body == nil {
		return nil, &Error{Came: "nothing in it", Expected: keyAndValue}
	}
	return body, nil
}

const (
	keyAndValue = "lines of a key, a colon, a space and a value"
	unknownKey  = "an unknown key"
)

func empty(n ast.Node) bool {
	switch n.(type) {
	case nil, *ast.NullNode, *ast.CommentGroupNode, *ast.DirectiveNode:
		return true
	}
	return false
}

func line(n ast.Node) int {
	if token := n.GetToken(); token != nil && token.Position != nil {
		return token.Position.Line
	}
	return 0
}

type decoder struct {
	lines   map[string]int
	anchors map[string]ast.Node
	decoded int // Bytes of the values so far, each time that an alias repeats them.
	// passed are the mistakes in outermost keys, after which the decoder has gone on.
	passed []error
}

// mostPassed limits the mistakes that are named for a text that is no configuration at all.
const mostPassed = 19

// pass notes the mistake of an outermost key, so that the decoder goes on. It returns any other.
func (d *decoder) pass(outer string, err error) error {
	if err == nil || outer != "" || len(d.passed) == mostPassed || d.decoded > mostDecoded {
		return err
	}
	d.passed = append(d.passed, err)
	return nil
}

// Aliases let a short text repeat long values many times, so the decoder counts what it decodes.
const (
	mostDecoded = 2 << 20
	valueBytes  = 16 // What a value counts beside its text.
)

// count notes a value that is decoded, and returns an error if there are too many.
func (d *decoder) count(n ast.Node, key string) error {
	d.decoded += valueBytes
	if literal, is := n.(*ast.LiteralNode); is {
		n = literal.Value
	}
	if n != nil {
		d.decoded += len(n.GetToken().Value)
	}
	if d.decoded > mostDecoded {
		return &Error{
			d.lines[key], key, fmt.Sprintf("more than %d MiB of values", mostDecoded>>20),
			"less: an alias counts as all that it repeats",
		}
	}
	return nil
}

// unmarshaler is a type that reads itself.
type unmarshaler interface {
	UnmarshalYAML(unmarshal func(any) error) error
}

func (d *decoder) decode(n ast.Node, key string, into reflect.Value) error {
	n = d.resolve(n)
	if err := d.count(n, key); err != nil || empty(n) {
		return err
	}
	if custom, ok := reflect.TypeAssert[unmarshaler](into.Addr()); ok {
		read := func(to any) error { return d.decode(n, key, reflect.ValueOf(to).Elem()) }
		if err := custom.UnmarshalYAML(read); err != nil {
			if err := d.count(nil, key); err != nil { // The type may have hidden this error.
				return err
			}
			return &Error{line(n), key, excerpt(n), err.Error()}
		}
		return nil
	}
	switch into.Kind() {
	case reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		return d.decode(n, key, into.Elem())
	case reflect.Struct:
		return d.decodeStruct(n, key, into)
	case reflect.Map:
		return d.decodeMap(n, key, into)
	case reflect.Slice:
		return d.decodeSlice(n, key, into)
	default:
		s, ok := scalarOf(n)
		if !ok {
			return &Error{line(n), key, "several values", "one: put it in quotes if it begins with a bracket"}
		}
		return s.decode(key, into)
	}
}

// resolve follows tags, anchors and aliases.
func (d *decoder) resolve(n ast.Node) ast.Node {
	for range 8 { // An alias may lead back to itself.
		switch outer := n.(type) {
		case *ast.TagNode:
			n = outer.Value
		case *ast.AnchorNode:
			d.anchors[outer.Name.GetToken().Value] = outer.Value
			n = outer.Value
		case *ast.AliasNode:
			n = d.anchors[outer.Value.GetToken().Value]
		case *ast.MappingKeyNode:
			n = outer.Value
		default:
			return n
		}
	}
	return nil
}

// Keys are those that a struct is read from.
func Keys(of reflect.Type) []string {
	var keys []string
	for _, f := range fields(of) {
		keys = append(keys, keyOf(f))
	}
	return keys
}

// keyOf returns the key of a field, without the options of its tag.
func keyOf(f reflect.StructField) string {
	key, _, _ := strings.Cut(f.Tag.Get("yaml"), ",")
	return key
}

func fields(of reflect.Type) []reflect.StructField {
	return slices.DeleteFunc(reflect.VisibleFields(of), func(f reflect.StructField) bool {
		key := keyOf(f)
		return key == "" || key == "-"
	})
}

func (d *decoder) decodeStruct(n ast.Node, outer string, into reflect.Value) error {
	keys, all := Keys(into.Type()), fields(into.Type())
	decodeField := func(name scalar, value ast.Node) error {
		i := slices.IndexFunc(keys, func(key string) bool { return strings.EqualFold(key, name.text) })
		if i < 0 {
			expected := cmp.Or(sectionsWith(name.text, all), nearest(name.text, keys))
			return &Error{name.line, below(outer, name.text), unknownKey, expected}
		}
		key := below(outer, keys[i])
		if err := d.once(key, name.line); err != nil {
			return err
		}
		if credentialPath(all[i]) {
			if err := checkPathIn(d.resolve(value), name.line, key); err != nil {
				return err
			}
		}
		field := into.FieldByIndex(all[i].Index)
		if err := d.decode(value, key, field); err != nil {
			return err
		}
		if empty(d.resolve(value)) && !secret(all[i]) {
			return nil
		}
		return checkField(all[i], field, name.line, key)
	}
	return d.pairs(n, outer, keyAndValue, func(name scalar, value ast.Node) error {
		return d.pass(outer, decodeField(name, value))
	})
}

// checkPathIn is checkPath for the value of a key in a file.
func checkPathIn(n ast.Node, line int, key string) error {
	if empty(n) {
		return checkPath("", line, key)
	}
	if s, single := scalarOf(n); single {
		return checkPath(s.text, line, key)
	}
	return nil // The decoder refuses several values, and quotes none.
}

// checkField applies the tag "is" of a field to a value that was given.
func checkField(f reflect.StructField, v reflect.Value, line int, key string) error {
	switch {
	case secret(f):
		return checkSecret(v, line, key)
	case f.Tag.Get("is") == "positive" && v.Int() < 1:
		return &Error{line, key, fmt.Sprint(v.Int()), "at least 1"}
	}
	return nil
}

func (d *decoder) decodeMap(n ast.Node, outer string, into reflect.Value) error {
	into.Set(reflect.MakeMap(into.Type()))
	expected := "lines of an id, a colon, a space and a value"
	return d.pairs(n, outer, expected, func(name scalar, value ast.Node) error {
		key, element := reflect.New(into.Type().Key()).Elem(), reflect.New(into.Type().Elem()).Elem()
		if err := name.decode(outer, key); err != nil {
			return err
		}
		inner := below(outer, fmt.Sprintf("%d", key.Interface())) // And not what a String method says.
		if err := d.once(inner, name.line); err != nil {
			return err
		}
		if err := d.decode(value, inner, element); err != nil {
			return err
		}
		into.SetMapIndex(key, element)
		return nil
	})
}

// pairs calls do for each key and its value.
func (d *decoder) pairs(n ast.Node, outer, expected string, do func(scalar, ast.Node) error) error {
	all, ok := n.(ast.MapNode)
	if n == nil {
		return nil
	}
	if !ok {
		return &Error{line(n), outer, excerpt(n), expected}
	}
	for pairs := all.MapRange(); pairs.Next(); {
		name, ok := scalarOf(d.resolve(pairs.Key()))
		if !ok {
			return &Error{line(pairs.Key()), outer, "a key that is no text", expected}
		}
		if err := do(name, pairs.Value()); err != nil {
			return err
		}
	}
	return nil
}

func (d *decoder) decodeSlice(n ast.Node, key string, into reflect.Value) error {
	list, ok := n.(ast.ArrayNode)
	if !ok {
		return &Error{
			line(n), key, excerpt(n), "a list, such as [a, b]",
		}
	}
	into.SetLen(0)
	for values := list.ArrayRange(); values.Next(); {
		element := reflect.New(into.Type().Elem()).Elem()
		if err := d.decode(values.Value(), key, element); err != nil {
			return err
		}
		into.Set(reflect.Append(into, element))
	}
	return nil
}

// once notes where a key is, and refuses it if it was there before.
func (d *decoder) once(key string, line int) error {
	if before, twice := d.lines[key]; twice {
		return &Error{line, key, fmt.Sprintf("given on line %d, too", before), "each key once: remove one"}
	}
	d.lines[key] = line
	return nil
}

func below(outer, key string) string {
	if outer == "" {
		return key
	}
	return outer + ": " + key
}

// sectionsWith tells the sections that have a key, or nothing.
func sectionsWith(name string, all []reflect.StructField) string {
	var sections []string
	for _, f := range all {
		if section(f.Type) && slices.Contains(Keys(f.Type), name) {
			sections = append(sections, keyOf(f))
		}
	}
	if len(sections) == 0 {
		return ""
	}
	return "it below " + strings.Join(sections, " or ") + ", indented"
}

// nearest tells the keys, the one first that was meant if that can be told.
func nearest(name string, keys []string) string {
	all := "one of " + strings.Join(keys, ", ")
	name = name[:min(len(name), len(all))] // A longer one is near no key, and the distance takes time.
	distance := func(key string) int {
		return levenshtein.ComputeDistance(strings.ToLower(key), strings.ToLower(name))
	}
	best := slices.MinFunc(keys, func(a, b string) int { return distance(a) - distance(b) })
	if 3*distance(best) > len(best) { // At most one letter of three is wrong.
		return all
	}
	return best + ", or another " + all
}

// excerpt quotes the beginning of a value for an error.
func excerpt(n ast.Node) string {
	return fmt.Sprintf("%.40q", redact.Text(yamltree.Excerpt(n)))
}
