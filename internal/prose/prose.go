// Package prose writes numbers and lists as an English sentence has them.
package prose

import (
	"fmt"
	"strings"
)

// Counted is a number with a regular noun, as in "1 run" and "2 runs".
func Counted[N int | uint64](n N, noun string) string {
	if n == 1 {
		return "1 " + noun
	}
	return fmt.Sprintf("%d %ss", n, noun)
}

// List joins items as in "p1, p2 and p3".
func List[T any](items []T) string {
	words := make([]string, len(items))
	for i, item := range items {
		words[i] = fmt.Sprint(item)
	}
	if last := len(words) - 1; last > 0 {
		return strings.Join(words[:last], ", ") + " and " + words[last]
	}
	return strings.Join(words, "")
}
