// Package footprint holds "paxon node", the store and the files of deploy to the formula of memory in the
// manual. It has only tests.
package footprint
