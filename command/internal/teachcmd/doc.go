// Package teachcmd does the work of "paxon teach". It checks the input, gets an engine, and serves or writes
// the page. Package command has the flags and the help.
package teachcmd
