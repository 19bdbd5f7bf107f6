// Package terminal tells the width of a terminal, and fits a line of progress to it.
//
//	Implements   Width, Clip, Clipping
//	Uses         golang.org/x/term, rivo/uniseg
//	Used by      grid, command, bench and bench/peers
package terminal
