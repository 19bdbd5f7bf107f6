package yamltree

import (
	"fmt"
	"strings"

	"github.com/goccy/go-yaml/ast"
	"github.com/goccy/go-yaml/parser"
	"github.com/goccy/go-yaml/scanner"
	"github.com/goccy/go-yaml/token"
)

const (
	// mostTokens bounds the keys, values, comments and punctuation of a text together.
	mostTokens = 1 << 16
	// scanStep is how many more bytes are scanned before the tokens are counted again.
	scanStep = 128 << 10
)

// LimitError says that a text is beyond a limit. It quotes nothing of the text, which may have secrets.
type LimitError struct {
	Line           int // From 1.
	Came, Expected string
}

func (e *LimitError) Error() string {
	return fmt.Sprintf("line %d: %s: expected %s", e.Line, e.Came, e.Expected)
}

// Parse parses a text of at most some MiB. It keeps keys that come twice, and no comments. The error is a
// *LimitError, or one of the parser.
func Parse(text string) (*ast.File, error) {
	tokens, err := tokenize(text)
	if err != nil {
		return nil, err
	}
	if tokens.InvalidToken() == nil { // Otherwise the parser reports that token before it begins.
		tokens = joinColons(tokens)
		if err := checkShape(tokens); err != nil {
			return nil, err
		}
	}
	return parser.Parse(tokens, 0, parser.AllowDuplicateMapKey())
}

// tokenize scans ever longer beginnings of a text, because the scanner cannot stop after some tokens.
func tokenize(text string) (token.Tokens, error) {
	for end := scanStep; ; end += scanStep {
		tokens := scan(text[:min(end, len(text))])
		if len(tokens) > mostTokens {
			return nil, &LimitError{
				tokens[mostTokens].Position.Line,
				fmt.Sprintf("more than %d words and signs", mostTokens), "fewer: shorten the lists",
			}
		}
		if end >= len(text) {
			return tokens, nil
		}
	}
}

// scan returns the tokens of a text, up to the first invalid one.
func scan(text string) (tokens token.Tokens) {
	var s scanner.Scanner
	s.Init(text)
	for {
		some, err := s.Scan()
		tokens.Add(some...)
		if err != nil {
			return tokens
		}
	}
}

// joinColons mends the plain values of a list within braces. The scanner splits them at a colon, as in
// {via: [host:7201]}, although YAML needs a space behind the colon of a key.
func joinColons(tokens token.Tokens) (joined token.Tokens) {
	plain := func(t *token.Token) bool { return t.Indicator == token.NotIndicator }
	var open []token.Type
	for i := 0; i < len(tokens); i++ {
		t := tokens[i]
		switch n := len(open); {
		case t.Type == token.SequenceStartType, t.Type == token.MappingStartType:
			open = append(open, t.Type)
		case n > 0 && (t.Type == token.SequenceEndType || t.Type == token.MappingEndType):
			open = open[:n-1]
		case n > 0 && open[n-1] == token.SequenceStartType && plain(t) && i+2 < len(tokens):
			colon, rest := tokens[i+1], tokens[i+2]
			adjacent := strings.HasPrefix(rest.Origin, rest.Value)
			if colon.Type == token.MappingValueType && plain(rest) && adjacent {
				t = token.String(t.Value+":"+rest.Value, t.Origin+":"+rest.Origin, t.Position)
				i += 2
			}
		}
		joined.Add(t)
	}
	return joined
}

// mostPrinted bounds the estimate of what Excerpt lets Node.String make.
const mostPrinted = 64 << 10

// Excerpt returns a node as YAML, for an error. Of a large node it returns only one token.
func Excerpt(n ast.Node) string {
	var size printedSize
	if ast.Walk(&size, n); size > mostPrinted {
		return n.GetToken().Value
	}
	return strings.TrimSpace(n.String())
}

// printedSize adds up the bytes of nodes with their indentation.
type printedSize int

// Visit is for ast.Walk.
func (s *printedSize) Visit(n ast.Node) ast.Visitor {
	if n == nil || *s > mostPrinted {
		return nil
	}
	if t := n.GetToken(); t != nil {
		*s += printedSize(len(t.Origin) + (1+strings.Count(t.Value, "\n"))*t.Position.Column)
	}
	return s
}
