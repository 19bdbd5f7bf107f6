// Onpaxon is a small store on Paxon, with its defaults. Package store has its arguments.
package main
