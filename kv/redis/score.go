package redis

import (
	"bytes"
	"errors"
	"math"
	"strconv"
	"strings"
)

// Redis reads scores and their bounds with strtod of C. It checks more for a score than for a bound.

// parseScore reads a score. It refuses a number that is too large or too near to 0 for a float64.
func parseScore(b []byte) (float64, bool) {
	text := string(b)
	f, err := strtod(text)
	return f, err == nil && (f != 0 || isZero(text))
}

// parseBound reads a bound of scores, which is open with a ( in front. A NUL ends it, an empty one is 0,
// white space may precede it, and a number that is too large is an infinity.
func parseBound(b []byte) (f float64, open, ok bool) {
	b, _, _ = bytes.Cut(b, []byte{0})
	text, open := strings.CutPrefix(string(b), "(")
	if text == "" {
		return 0, open, true
	}
	f, err := strtod(strings.TrimLeft(text, " \t\n\v\f\r"))
	return f, open, err == nil || errors.Is(err, strconv.ErrRange)
}

// strtod is strconv.ParseFloat with the syntax of C, and without NaN.
func strtod(text string) (float64, error) {
	if isHexNumber(text) && !strings.ContainsAny(text, "pP") {
		text += "p0"
	}
	f, err := strconv.ParseFloat(text, 64)
	if math.IsNaN(f) || strings.Contains(text, "_") {
		return 0, strconv.ErrSyntax
	}
	return f, err
}

func isHexNumber(number string) bool {
	number = strings.TrimLeft(number, "+-")
	return strings.HasPrefix(number, "0x") || strings.HasPrefix(number, "0X")
}

// isZero reports whether all digits before the exponent of a valid number are 0.
func isZero(number string) bool {
	exponent := "eE"
	if isHexNumber(number) {
		exponent = "pP"
	}
	rest := strings.TrimLeft(number, "+-.0xX")
	return rest == "" || strings.Contains(exponent, rest[:1])
}

// parseBounds reads two bounds of scores.
func parseBounds(least, most []byte) (within func(scored) bool, err error) {
	from, openFrom, isFrom := parseBound(least)
	to, openTo, isTo := parseBound(most)
	if !isFrom || !isTo {
		return nil, errMinMax
	}
	return func(m scored) bool {
		return (m.score > from || m.score == from && !openFrom) && (m.score < to || m.score == to && !openTo)
	}, nil
}

// parseNameBounds reads the two bounds of BYLEX.
func parseNameBounds(least, most []byte) (within func(scored) bool, err error) {
	from, to := parseNameBound(least, 1), parseNameBound(most, -1)
	if from == nil || to == nil {
		return nil, errLexBound
	}
	return func(m scored) bool { return from(m.member) && to(m.member) }, nil
}

// parseNameBound returns whether a name is on a side of a bound: 1 is above it, and -1 below. It returns nil
// for a text that is no bound.
func parseNameBound(b []byte, side int) func(name []byte) bool {
	switch sign, _, _ := bytes.Cut(b, []byte{0}); {
	case string(sign) == "-":
		return func([]byte) bool { return side > 0 }
	case string(sign) == "+":
		return func([]byte) bool { return side < 0 }
	case bytes.HasPrefix(b, []byte("(")):
		return func(name []byte) bool { return bytes.Compare(name, b[1:]) == side }
	case bytes.HasPrefix(b, []byte("[")):
		return func(name []byte) bool { return bytes.Compare(name, b[1:]) != -side }
	}
	return nil
}
