// Package certscmd does the work of paxon certs: it keeps a CA and its certificates in a directory.
package certscmd
