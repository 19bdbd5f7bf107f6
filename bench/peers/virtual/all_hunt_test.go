//go:build hunt

package virtual

// all measures all rows of each table, at their full length.
const all = true
