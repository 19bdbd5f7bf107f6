// Package builds compiles programs of this and of earlier commits, for the tests of upgrades. It needs git,
// and a clone with its history.
package builds
