// Package grid draws the ruled tables that commands and benchmarks print, all in one style.
//
//	Implements   Table
//	Uses         jedib0t/go-pretty
//	Used by      command, bench and bench/peers; neither a host nor the browser links it
package grid
