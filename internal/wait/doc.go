// Package wait waits for a time that a context may cut short, and for an event.
package wait
