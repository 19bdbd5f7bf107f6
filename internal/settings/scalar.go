package settings

import (
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/goccy/go-yaml"
	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/token"
)

// scalar is a single value.
type scalar struct {
	line int
	text string // What it says.
	// typed is text with the escapes that it was typed with, empty if a shell would leave it alone, too.
	typed string
	// canonical is how YAML writes a value that it takes for no text, such as a number.
	canonical string
}

// scalarOf gives a single value as it was typed, whatever YAML takes it for.
func scalarOf(n ast.Node) (scalar, bool) {
	switch n := n.(type) {
	case *ast.StringNode:
		s := scalar{line: line(n), text: n.Value, typed: n.Value}
		switch n.Token.Type { //nolint:exhaustive // All others are without quotes.
		case token.DoubleQuoteType:
			s.typed = n.Token.Origin
		case token.SingleQuoteType:
			s.typed = ""
		}
		return s, true
	case *ast.LiteralNode:
		return scalar{line: line(n), text: n.Value.Value, typed: n.Value.Value}, true
	case ast.ScalarNode:
		s := scalar{line: line(n), text: n.GetToken().Value, typed: n.GetToken().Value}
		if yaml.NodeToValue(n, &s.canonical) != nil {
			s.canonical = ""
		}
		return s, true
	}
	return scalar{}, false
}

func (s scalar) decode(key string, into reflect.Value) error {
	wrong := func(expected string) error { return &Error{s.line, key, strconv.Quote(s.text), expected} }
	text := strings.TrimSpace(s.text)
	switch kind := into.Kind(); {
	case kind == reflect.String:
		if expected := s.deceives(); expected != "" {
			return wrong(expected)
		}
		into.SetString(s.text)
	case kind == reflect.Bool:
		b, ok := truth(text)
		if !ok {
			return wrong("true or false")
		}
		into.SetBool(b)
	case into.Type() == reflect.TypeFor[time.Duration]():
		d, err := time.ParseDuration(spaceBeforeUnit.ReplaceAllString(text, "$1$2"))
		if err != nil || d <= 0 {
			return wrong("a time above 0 with its unit, such as 300ms or 2s")
		}
		into.SetInt(int64(d))
	case into.CanInt() || into.CanUint():
		n, expected := whole(text, strings.HasSuffix(key, "Bytes"))
		if expected != "" {
			return wrong(expected)
		}
		switch {
		case into.CanInt() && !into.OverflowInt(n):
			into.SetInt(n)
		case into.CanUint() && n >= 0 && !into.OverflowUint(uint64(n)):
			into.SetUint(uint64(n))
		default:
			return wrong("a number that is not negative and not as large")
		}
	default:
		panic(fmt.Sprintf("settings: %s: a field of type %v cannot be read", key, into.Type()))
	}
	return nil
}

func truth(text string) (value, ok bool) {
	switch strings.ToLower(text) {
	case "true", "yes", "on":
		return true, true
	case "false", "no", "off":
		return false, true
	}
	return false, false
}

var spaceBeforeUnit = regexp.MustCompile(`([0-9])\p{Zs}(\pL)`)

var (
	leadingZero = regexp.MustCompile(`^[+-]?0[0-9_]+$`)
	decimal     = regexp.MustCompile(`^[+-]?[0-9]+\.?[0-9]*([eE]\+?[0-9]+)?$`)
	size        = regexp.MustCompile(`^([0-9]+(?:\.[0-9]+)?) ?([kKmMgGtT]?)(i?)[bB]?$`)
)

// whole reads a whole number, or says what was expected.
func whole(text string, bytes bool) (n int64, expected string) {
	expected = "a whole number, such as 1"
	if bytes {
		expected = "a number of bytes, such as 1000000, 10GB or 10GiB"
	}
	if n, err := strconv.ParseInt(text, 0, 64); err == nil && !leadingZero.MatchString(text) {
		return n, ""
	}
	if leadingZero.MatchString(text) {
		tens, err := strconv.ParseInt(strings.ReplaceAll(text, "_", ""), 10, 64)
		if eights, other := strconv.ParseInt(text, 0, 64); err != nil || other == nil && eights == tens {
			return tens, ""
		}
		return 0, fmt.Sprintf("%d, without leading zeros, because some read them as octal", tens)
	}
	factor := 1.0
	if parts := size.FindStringSubmatch(text); bytes && parts != nil {
		base := 1000.0
		if parts[3] != "" {
			base = 1024
		}
		text, factor = parts[1], math.Pow(base, float64(strings.Index(" kmgt", strings.ToLower(parts[2]))))
	} else if !decimal.MatchString(text) {
		return 0, expected
	}
	const exact = 1 << 53
	f, err := strconv.ParseFloat(text, 64)
	if f *= factor; err != nil || f != math.Trunc(f) || math.Abs(f) > exact {
		return 0, expected
	}
	return int64(f), ""
}

// Bytes reads a number of bytes as a configuration has it, such as 10GiB.
func Bytes(text string) (int64, error) {
	n, expected := whole(text, true)
	if expected != "" {
		return 0, fmt.Errorf("%q: expected %s", text, expected)
	}
	return n, nil
}
