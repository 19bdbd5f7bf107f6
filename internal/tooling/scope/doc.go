// Package scope says what a verdict of a checker covers: which parts a variant has changed, which of them
// have run, and which properties were checked or relaxed.
package scope
