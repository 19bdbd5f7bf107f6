// Package builds compiles programs of this commit and of the last release, for the tests of upgrades.
// It needs git, and a clone with its history.
package builds
