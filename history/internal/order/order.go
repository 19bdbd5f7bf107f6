package order

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	"github.com/anishathalye/porcupine"
)

// Excerpt is the part of a history that an explanation or a picture covers.
type Excerpt struct {
	Operations    []porcupine.Operation
	before, total int // How many operations are in an order ahead of these, and how many the history has.
}

// Whole is the excerpt that leaves nothing out.
func Whole(history []porcupine.Operation) Excerpt {
	return Excerpt{Operations: history, total: len(history)}
}

// Search returns the orders that Porcupine finds. The model starts with the state before the excerpt.
func (e Excerpt) Search(model porcupine.Model) porcupine.LinearizationInfo {
	_, info := porcupine.CheckOperationsVerbose(model, e.Operations, 0)
	return info
}

// Draw writes Porcupine's picture of the orders, as HTML. The picture says so if it leaves operations out.
func (e Excerpt) Draw(w io.Writer, model porcupine.Model, info porcupine.LinearizationInfo) error {
	if n := len(e.Operations); n < e.total {
		info.AddAnnotations([]porcupine.Annotation{{
			Tag: "excerpt", Start: e.Operations[0].Call, End: e.Operations[n-1].Return,
			Description: fmt.Sprintf("steps %d to %d of %d", e.before+1, e.before+n, e.total),
		}})
	}
	return porcupine.Visualize(model, info, w)
}

// Explain says how far a history can be put in an order. It counts the operations in the longest order that
// Porcupine found, and names the last of them and the one that had to follow. Unit is what the operations are
// called, in the plural. Their inputs print themselves.
//
// Porcupine lists its orders in a random sequence. Of several longest ones Explain therefore takes the
// lexicographically least, so that a history has one explanation.
func (e Excerpt) Explain(unit string, info porcupine.LinearizationInfo) string {
	history, longest := e.Operations, longestOrder(info)
	text := fmt.Sprintf("%d of %d %s can be put in an order", e.before+len(longest), e.total, unit)
	if len(longest) > 0 {
		text += fmt.Sprintf(", the last of them %v", history[longest[len(longest)-1]].Input)
	}
	if next := successor(history, longest); next != nil {
		text += fmt.Sprintf("; then not %v", next.Input)
	}
	return text
}

// longestOrder is the longest order, as indices into the history.
func longestOrder(info porcupine.LinearizationInfo) (longest []int) {
	for _, partition := range info.PartialLinearizations() {
		for _, order := range partition {
			if cmp.Or(cmp.Compare(len(longest), len(order)), slices.Compare(order, longest)) < 0 {
				longest = order
			}
		}
	}
	return longest
}

// successor is the operation that had to follow an order: of those not in it, the one that returned first. It
// is nil if the order has all of them.
func successor(history []porcupine.Operation, order []int) (next *porcupine.Operation) {
	ordered := make([]bool, len(history))
	for _, i := range order {
		ordered[i] = true
	}
	for i := range history {
		if o := &history[i]; !ordered[i] && (next == nil || o.Return < next.Return) {
			next = o
		}
	}
	return next
}
