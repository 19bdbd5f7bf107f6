// Package operate has the flags and the help of the commands that run and operate a cluster. It imports no
// suite, plotter or lab, so that the program of command/serve stays small.
package operate
