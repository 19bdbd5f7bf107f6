package settings

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/agnivade/levenshtein"
	"github.com/goccy/go-yaml/ast"

	"paxon/internal/redact"
)

// Environment is a set of variables that override keys.
type Environment struct {
	Prefix    string   // Of all names, such as "PAXON_".
	Variables []string // As os.Environ has them.
	Reserved  []string // Names with the prefix that have another use.
}

var wordBegins = regexp.MustCompile(`([a-z])([A-Z])`)

// Name returns the variable of a key: its words in upper case, joined by underscores. For a key below a map,
// such as "peers: 2", it is that of the map.
func (e Environment) Name(key string) string {
	key = strings.TrimRight(key, ": 0123456789")
	key = wordBegins.ReplaceAllString(strings.ReplaceAll(key, ": ", "_"), "${1}_$2")
	return e.Prefix + strings.ToUpper(key)
}

// Names returns the variables of all keys of a struct.
func (e Environment) Names(of reflect.Type) []string {
	var names []string
	for _, l := range leaves(of, "", nil) {
		names = append(names, e.Name(l.key))
	}
	return names
}

// Override sets the fields of the struct that into points to. It returns the variable of each key that it has
// set, and the names with the prefix that mean nothing. A name that resembles that of a key is an error
// instead. The error is an *Error, whose Key is the name of the variable.
func (e Environment) Override(into any) (given map[string]string, ignored []string, err error) {
	v := reflect.ValueOf(into).Elem()
	all, names := leaves(v.Type(), "", nil), e.Names(v.Type())
	given = map[string]string{}
	for _, variable := range slices.Sorted(slices.Values(e.Variables)) {
		name, value, _ := strings.Cut(variable, "=")
		i := slices.Index(names, name)
		switch {
		case !strings.HasPrefix(name, e.Prefix), slices.Contains(e.Reserved, name):
		case i >= 0 && strings.TrimSpace(value) == "" && !mustHaveValue(all[i].field):
		case i >= 0:
			if err := all[i].set(v, name, value); err != nil {
				return nil, nil, err
			}
			given[all[i].key] = name
		case serviceLink.MatchString(name):
		default:
			if meant := e.meant(name, all); meant != "" {
				return nil, nil, &Error{Key: name, Came: "an unknown variable", Expected: meant}
			}
			ignored = append(ignored, name)
		}
	}
	return given, ignored, nil
}

// serviceLink matches the variables that Kubernetes sets for each Service of the namespace.
var serviceLink = regexp.MustCompile(`_(SERVICE_HOST|SERVICE_PORT(_\w+)?|PORT(_\d+_(TCP|UDP|SCTP)(_\w+)?)?)$`)

// meant returns the variables that an unknown name may stand for, or nothing. Such a name has up to two wrong
// letters, lacks its section, or is unknown within a section.
func (e Environment) meant(name string, all []leaf) string {
	letters := func(name string) string {
		return strings.ToUpper(strings.ReplaceAll(strings.TrimPrefix(name, e.Prefix), "_", ""))
	}
	var nearest string
	var sameEnd, sameSection []string
	least := 3
	for _, l := range all {
		known := e.Name(l.key)
		d := levenshtein.ComputeDistance(letters(name), letters(known))
		if d < least && 3*d <= len(letters(known)) {
			nearest, least = known, d
		}
		outer, inner, nested := strings.Cut(l.key, ": ")
		if nested && e.Name(inner) == name {
			sameEnd = append(sameEnd, known)
		}
		if nested && strings.HasPrefix(name+"_", e.Name(outer)+"_") {
			sameSection = append(sameSection, known)
		}
	}
	if len(sameEnd) == 1 { // A name that several sections have is too common to be taken for a mistake.
		return sameEnd[0]
	}
	return cmp.Or(nearest, strings.Join(sameSection, " or "))
}

// leaf is a key with a value, and no keys of its own.
type leaf struct {
	key   string
	field reflect.StructField
	index []int // From the outermost struct.
}

func leaves(of reflect.Type, outer string, index []int) []leaf {
	var all []leaf
	for _, f := range fields(of) {
		l := leaf{below(outer, keyOf(f)), f, slices.Concat(index, f.Index)}
		if section(f.Type) {
			all = append(all, leaves(f.Type, l.key, l.index)...)
		} else {
			all = append(all, l)
		}
	}
	return all
}

// Values returns the text of each value of a struct, by its key. It hides nothing.
func Values(of any) map[string]string {
	all, v := map[string]string{}, reflect.ValueOf(of)
	for _, l := range leaves(v.Type(), "", nil) {
		all[l.key] = encode(v.FieldByIndex(l.index))
	}
	return all
}

// Changed returns the keys whose values differ between two structs of one type.
func Changed[T any](a, b T) []string {
	var keys []string
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	for _, l := range leaves(x.Type(), "", nil) {
		if encode(x.FieldByIndex(l.index)) != encode(y.FieldByIndex(l.index)) {
			keys = append(keys, l.key)
		}
	}
	return keys
}

// set replaces the leaf's value in a struct by that of a variable.
func (l leaf) set(in reflect.Value, name, value string) error {
	into := in.FieldByIndex(l.index)
	into.SetZero()
	var err error
	switch {
	case secret(l.field) && into.Kind() == reflect.String:
		into.SetString(strings.TrimRight(value, "\r\n"))
	case secret(l.field):
		into.Set(reflect.ValueOf(items(value)))
	case credentialPath(l.field):
		err = cmp.Or(checkPath(value, 0, l.key), variable{l.key, strings.TrimSpace(value)}.decode(into))
	default:
		err = variable{l.key, strings.TrimSpace(value)}.decode(into)
	}
	if err == nil {
		err = checkField(l.field, into, 0, l.key)
	}
	if wrong, ok := errors.AsType[*Error](err); ok {
		if credentialPath(l.field) && wrong.Came != "empty" {
			wrong.Came = notShown
		}
		return &Error{Key: name, Came: wrong.Came, Expected: wrong.Expected}
	}
	return err
}

// variable is the value of a key in the environment.
type variable struct{ key, text string }

var unexpanded = regexp.MustCompile(`^~(/|$)|\$\(\w+\)|\$\{\w+\}|(^|/)\$\w`)

func (v variable) wrong(expected string) error {
	return &Error{Key: v.key, Came: fmt.Sprintf("%.60q", redact.Text(v.text)), Expected: expected}
}

func (v variable) decode(into reflect.Value) error {
	if custom, ok := reflect.TypeAssert[unmarshaler](into.Addr()); ok {
		return v.decodeCustom(custom)
	}
	switch ends := firstAndLast(v.text); {
	case ends == `""` || ends == "''":
		return v.wrong("no quotes: no shell has removed them")
	case unexpanded.MatchString(v.text):
		return v.wrong("it written out: nothing has replaced the ~ or the variable in it")
	case into.Kind() == reflect.Pointer:
		into.Set(reflect.New(into.Type().Elem()))
		return v.decode(into.Elem())
	case into.Kind() == reflect.Map:
		return v.decodeMap(into)
	case into.Kind() == reflect.Slice && ends == "[]":
		return v.decodeYAML(into)
	case into.Type() == reflect.TypeFor[[]string]():
		into.Set(reflect.ValueOf(items(v.text)))
		return nil
	case into.Kind() == reflect.Slice:
		return v.wrong("a list, such as [a, b]")
	}
	return scalar{text: v.text}.decode(v.key, into)
}

// decodeCustom offers a type that reads itself a list if the text is in brackets, and else the bare text.
func (v variable) decodeCustom(custom unmarshaler) error {
	err := custom.UnmarshalYAML(func(to any) error {
		into := reflect.ValueOf(to).Elem()
		switch {
		case firstAndLast(v.text) == "[]":
			return v.decodeYAML(into)
		case into.Kind() == reflect.Slice:
			return v.wrong("a list")
		}
		return scalar{text: v.text}.decode(v.key, into)
	})
	if err != nil {
		return v.wrong(err.Error())
	}
	return nil
}

func (v variable) decodeYAML(into reflect.Value) error {
	body, err := parse(v.text)
	if err != nil {
		return err
	}
	d := decoder{lines: map[string]int{}, anchors: map[string]ast.Node{}}
	return d.decode(body, v.key, into)
}

// decodeMap reads pairs such as 1=a,2=b. A pair may be repeated, because a template may list a process and
// then add its own pair.
func (v variable) decodeMap(into reflect.Value) error {
	into.Set(reflect.MakeMap(into.Type()))
	for _, pair := range items(v.text) {
		id, text, found := strings.Cut(pair, "=")
		if !found {
			return variable{v.key, pair}.wrong("pairs of an id and a value, such as 1=a,2=b")
		}
		key, element := reflect.New(into.Type().Key()).Elem(), reflect.New(into.Type().Elem()).Elem()
		if err := cmp.Or(
			scalar{text: id}.decode(v.key, key), scalar{text: strings.TrimSpace(text)}.decode(v.key, element),
		); err != nil {
			return err
		}
		if before := into.MapIndex(key); before.IsValid() && !before.Equal(element) {
			return variable{v.key, pair}.wrong(fmt.Sprintf("each id once: it is %q too", before))
		}
		into.SetMapIndex(key, element)
	}
	return nil
}

// items splits a text at commas and line ends, and drops the spaces around each item.
func items(text string) []string {
	var all []string
	for item := range strings.FieldsFuncSeq(text, func(r rune) bool { return r == ',' || r == '\n' }) {
		if item = strings.TrimFunc(item, unicode.IsSpace); item != "" {
			all = append(all, item)
		}
	}
	return all
}
