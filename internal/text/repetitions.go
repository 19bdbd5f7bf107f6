package text

import "fmt"

// Repetitions says in a caption what a value of so many measurements is.
func Repetitions(n int) string {
	if n == 1 {
		return "one measurement"
	}
	return fmt.Sprintf("median of %d with the range", n)
}
