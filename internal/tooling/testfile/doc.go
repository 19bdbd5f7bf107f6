// Package testfile writes the Go test that plays a schedule, for folders of violations and for the
// teaching page.
package testfile
