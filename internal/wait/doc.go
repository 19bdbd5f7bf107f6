// Package wait waits for a time that a context may cut short, for an event, and for a crowd of callers.
package wait
