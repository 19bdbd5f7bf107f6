// Package allocated counts memory, for tests that show a bound on it.
package allocated
