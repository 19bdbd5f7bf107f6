package settings

import (
	"cmp"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"paxon/internal/redact"
)

// marshaler is a type that says what stands for it.
type marshaler interface {
	MarshalYAML() (any, error)
}

// Annotate writes a struct as Decode reads it, without the keys that have no value. Secrets are replaced by a
// text that Decode refuses, and the password of a URL is hidden. So is the path of a credential, unless
// redact.IsPath holds. Each key gets the comment that a function returns for it, which may be empty.
func Annotate(from any, comment func(key string) string) string {
	return redact.Text(encodeStruct(reflect.ValueOf(from), "", comment))
}

func encodeStruct(of reflect.Value, outer string, comment func(key string) string) string {
	var b strings.Builder
	for _, f := range fields(of.Type()) {
		name, v := keyOf(f), of.FieldByIndex(f.Index)
		key := below(outer, name)
		if section(f.Type) {
			if inner := encodeStruct(v, key, comment); inner != "" {
				b.WriteString(name + ":\n")
				for line := range strings.Lines(inner) {
					b.WriteString("  " + line)
				}
			}
			continue
		}
		text := encode(v)
		switch {
		case text == "", f.Tag.Get("is") == "positive" && v.IsZero():
			continue
		case secret(f), credentialPath(f) && !redact.IsPath(v.String()):
			text = hidden(v)
		}
		first, rest, several := strings.Cut(text, "\n")
		b.WriteString(strings.TrimSpace(name + ": " + first))
		if says := comment(key); says != "" {
			b.WriteString("  # " + says)
		}
		if b.WriteString("\n"); several {
			b.WriteString(rest + "\n")
		}
	}
	return b.String()
}

// section reports whether a field has keys of its own.
func section(t reflect.Type) bool {
	return t.Kind() == reflect.Struct && !reflect.PointerTo(t).Implements(reflect.TypeFor[unmarshaler]())
}

// encode gives a value, nothing if there is none.
func encode(v reflect.Value) string {
	if custom, ok := reflect.TypeAssert[marshaler](v); ok {
		instead, err := custom.MarshalYAML()
		if err != nil || instead == nil {
			return ""
		}
		v = reflect.ValueOf(instead)
	}
	if d, ok := reflect.TypeAssert[time.Duration](v); ok {
		if d == 0 {
			return ""
		}
		return d.String()
	}
	switch v.Kind() {
	case reflect.Pointer:
		if v.IsNil() {
			return ""
		}
		return encode(v.Elem())
	case reflect.String:
		return encodeText(v.String())
	case reflect.Slice:
		if v.Len() == 0 {
			return ""
		}
		var all []string
		for i := range v.Len() {
			all = append(all, cmp.Or(encode(v.Index(i)), "''"))
		}
		return "[" + strings.Join(all, ", ") + "]"
	case reflect.Map:
		var b strings.Builder
		keys := v.MapKeys()
		slices.SortFunc(keys, func(a, b reflect.Value) int { return cmp.Compare(a.Uint(), b.Uint()) })
		for _, key := range keys {
			fmt.Fprintf(&b, "\n  %d: %s", key.Uint(), encode(v.MapIndex(key)))
		}
		return b.String()
	default:
		if v.CanInt() || v.CanUint() {
			return fmt.Sprintf("%d", v.Interface()) // And not what a String method says.
		}
		return fmt.Sprint(v.Interface())
	}
}

var plain = regexp.MustCompile(`^[\pL\pN_./]([\pL\pM\pN_./:+-]*[\pL\pM\pN_/+-])?$`)

func encodeText(text string) string {
	if text == "" || plain.MatchString(text) && readsAsItself(text) {
		return text
	}
	return Quote(text)
}

// readsAsItself reports whether a text needs no quotes. YAML takes 0123 for a number, and null for nothing.
func readsAsItself(text string) bool {
	var read struct {
		Texts []string `yaml:"texts"`
	}
	_, err := Decode("texts: ["+text+"]", &read)
	return err == nil && slices.Equal(read.Texts, []string{text})
}
