package redis

import (
	"bytes"
	"encoding/hex"
	"strings"
)

// errQuotes is the error of Redis for a line with unbalanced quotes.
const errQuotes = protocolError("unbalanced quotes in request")

// split splits a line, as a user types it at a terminal, into arguments. Spaces separate them, and quotes
// keep spaces. Double quotes allow the escapes \n, \r, \t, \b, \a and \xHH, and a backslash before any
// other byte. Single quotes allow only \'. The arguments do not share the line's memory.
func split(line []byte) ([][]byte, error) {
	line, _, _ = bytes.Cut(line, []byte{0}) // In Redis the line is a C string, which ends at a NUL.
	var args [][]byte
	for {
		for len(line) > 0 && isSpace(line[0]) {
			line = line[1:]
		}
		if len(line) == 0 {
			return args, nil
		}
		arg, rest, err := splitOne(line)
		if err != nil {
			return nil, err
		}
		args = append(args, arg)
		line = rest
	}
}

// words returns the most arguments that a line can have.
func words(line []byte) (n int) {
	for i, c := range line {
		if !isSpace(c) && (i == 0 || isSpace(line[i-1])) {
			n++
		}
	}
	return n
}

// splitOne returns the first argument and the rest of the line. A quote may begin in the middle of an
// argument. The closing quote ends the argument.
func splitOne(line []byte) (arg, rest []byte, err error) {
	arg = []byte{}
	for i, c := range line {
		switch {
		case isSpace(c):
			return arg, line[i:], nil
		case c == '"' || c == '\'':
			quoted, after, ok := unquote(line[i+1:], c)
			if !ok || len(after) > 0 && !isSpace(after[0]) {
				return nil, nil, errQuotes
			}
			return append(arg, quoted...), after, nil
		default:
			arg = append(arg, c)
		}
	}
	return arg, nil, nil
}

// unquote returns the text up to the closing quote, and what follows the quote.
func unquote(b []byte, quote byte) (text, after []byte, ok bool) {
	for i := 0; i < len(b); i++ {
		c := b[i]
		switch {
		case c == quote:
			return text, b[i+1:], true
		case c == '\\' && quote == '\'' && i+1 < len(b) && b[i+1] == '\'':
			i++
			c = '\''
		case c == '\\' && quote == '"' && i+3 < len(b) && b[i+1] == 'x' && isHex(b[i+2:i+4]):
			text, _ = hex.AppendDecode(text, b[i+2:i+4])
			i += 3
			continue
		case c == '\\' && quote == '"' && i+1 < len(b):
			i++
			c = unescape(b[i])
		}
		text = append(text, c)
	}
	return nil, nil, false
}

func unescape(c byte) byte {
	if i := strings.IndexByte("nrtba", c); i >= 0 {
		return "\n\r\t\b\a"[i]
	}
	return c
}

func isSpace(c byte) bool { return c == ' ' || c >= '\t' && c <= '\r' }

// isHex reports whether b is an even number of hexadecimal digits.
func isHex(b []byte) bool {
	_, err := hex.AppendDecode(nil, b)
	return err == nil
}
