package yamltree

import (
	"fmt"

	"github.com/goccy/go-yaml/token"
)

const (
	mostDepth = 64      // Of lists and mappings.
	mostKeys  = 1 << 12 // Of a whole text.
	// mostPathBytes bounds the sum of the lengths of the paths of all tokens.
	mostPathBytes = 8 << 20
	// stepBytes is the most that a level adds to a path beside its key, as in "[12345]".
	stepBytes = 7
)

// level is a list or a mapping that is open.
type level struct {
	kind   token.Type // Of the token that has opened it.
	column int
	path   int // Bytes of the path of its current value.
}

func (l level) bracket() bool {
	return l.kind == token.SequenceStartType || l.kind == token.MappingStartType
}

// shape follows the nesting of tokens. Where the parser is laxer than YAML, it assumes the deeper nesting.
type shape struct {
	open []level
	// pinned is how many levels no indentation closes. See isValue.
	pinned    int
	keys      int
	pathBytes int
}

// checkShape returns a *LimitError if the parser would take much memory for some tokens.
func checkShape(all token.Tokens) error {
	var tokens token.Tokens
	for _, t := range all {
		if t.Type != token.CommentType {
			tokens = append(tokens, t)
		}
	}
	var s shape
	for i, t := range tokens {
		s.take(tokens, i)
		s.pathBytes += s.path()
		switch line := t.Position.Line; {
		case len(s.open) > mostDepth:
			return &LimitError{
				line, fmt.Sprintf("more than %d levels of lists, keys and tags", mostDepth),
				"fewer: check the brackets and the indentation",
			}
		case s.keys > mostKeys:
			return &LimitError{line, fmt.Sprintf("more than %d keys", mostKeys), "fewer"}
		case s.pathBytes > mostPathBytes:
			return &LimitError{line, "many values below long or deeply nested keys", "shorter keys"}
		}
	}
	return nil
}

// take notes what the i-th token opens and closes.
func (s *shape) take(tokens token.Tokens, i int) {
	switch t := tokens[i]; t.Type {
	case token.SequenceStartType, token.MappingStartType:
		s.push(t.Type, 0, 0)
	case token.CollectEntryType:
		s.closeToBracket(0)
	case token.SequenceEndType, token.MappingEndType:
		s.closeToBracket(1)
	case token.SequenceEntryType, token.MappingKeyType:
		s.indent(tokens, i, t.Type)
		s.push(t.Type, t.Position.Column, 0)
	case token.MappingValueType:
		first, size := keyBefore(tokens, i)
		s.keys++
		s.indent(tokens, first, t.Type)
		s.push(t.Type, tokens[first].Position.Column, size)
	case token.TagType, token.AnchorType:
		if endsInProperty(tokens[:i]) { // The parser nests these too.
			s.push(t.Type, t.Position.Column, 0)
		}
	default:
	}
}

// keyBefore returns where the key of a colon begins, and its bytes.
func keyBefore(tokens token.Tokens, colon int) (first, size int) {
	for first = colon; first > 0; first-- {
		t := tokens[first-1]
		if t.Indicator == token.BlockStructureIndicator || t.Indicator == token.FlowCollectionIndicator ||
			first < colon && t.Position.Line != tokens[first].Position.Line {
			break
		}
		size += len(t.Value)
	}
	return first, size
}

// endsInProperty reports whether some tokens end with a tag, or with an anchor and its name.
func endsInProperty(tokens token.Tokens) bool {
	n := len(tokens)
	return n > 0 && tokens[n-1].Type == token.TagType || n > 1 && tokens[n-2].Type == token.AnchorType
}

// indent closes the levels that an entry ends, which begins at the i-th token. A list may have the column of
// its key.
func (s *shape) indent(tokens token.Tokens, i int, kind token.Type) {
	n, column := len(s.open), tokens[i].Position.Column
	for ; n > s.pinned; n-- {
		l := s.open[n-1]
		if l.bracket() || l.column < column ||
			l.column == column && kind == token.SequenceEntryType && l.kind == token.MappingValueType {
			break
		}
	}
	if n < len(s.open) && i > 0 && isValue(tokens, i) {
		s.pinned = len(s.open)
		return
	}
	s.open = s.open[:n]
}

// isValue reports whether the parser takes the entry at the i-th token for the value of what precedes it,
// although its indentation says otherwise.
func isValue(tokens token.Tokens, i int) bool {
	before, t := tokens[i-1], tokens[i]
	if before.Type == token.SequenceEntryType {
		return t.Type != before.Type && t.Position.Column >= before.Position.Column
	}
	return before.Type == token.MappingKeyType || endsInProperty(tokens[:i])
}

// closeToBracket closes the levels within the innermost bracket, and so many more.
func (s *shape) closeToBracket(more int) {
	for n := len(s.open); n > 0; n-- {
		if s.open[n-1].bracket() {
			s.open, s.pinned = s.open[:n-more], min(s.pinned, n-more)
			return
		}
	}
}

func (s *shape) push(kind token.Type, column, keyBytes int) {
	s.open = append(s.open, level{kind, column, s.path() + stepBytes + keyBytes})
}

func (s *shape) path() int {
	if len(s.open) == 0 {
		return 0
	}
	return s.open[len(s.open)-1].path
}
