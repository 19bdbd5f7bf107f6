// Package build tells which version of Paxon a program has.
//
//	Implements   Version, Short
//	Used by      paxon --version, and the greeting of the links
package build
