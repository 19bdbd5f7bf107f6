// Package compositions enumerates the compositions that the catalog accepts, for tests and for the hunt.
package compositions
