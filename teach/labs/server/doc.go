// Package server runs a learner's parts as one of three processes that keep a replicated log. It is the
// program of lab 10.
//
//	Uses      kit, UDP on 127.0.0.1, one file, the terminal
//	Used by   the folder server in a learner's module
//
// The parts' clock runs ten times slower than the wall clock, so that time-outs from the simulator suit a
// busy laptop.
package server
