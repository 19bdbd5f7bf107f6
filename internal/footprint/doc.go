// Package footprint holds "paxon node" and the files of deploy to the formula of memory in the manual. It has
// only tests.
package footprint
