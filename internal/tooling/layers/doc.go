// Package layers has the rules for conformance.Assumptions.Layers that the suites of this module share. They
// are not in package conformance, because a suite of another module may have layers of its own.
package layers
