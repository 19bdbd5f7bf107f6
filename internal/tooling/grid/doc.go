// Package grid draws the tables that commands and benchmarks print, all by one rule.
//
// A pipe, a file and a terminal of unknown size get a ruled box, which scripts read. Any other terminal gets
// no frame. While a table is too wide for it, these steps follow in turn:
//
//  1. Ranges, as in "5 (4 to 7) ms", go into a table of their own, below the values.
//  2. Headings and columns of prose wrap. A digest keeps twelve digits.
//  3. The remaining columns continue below, each part with the key columns again.
//  4. The widest cells wrap.
//
// So no measured number is lost.
//
//	Implements   Table
//	Uses         jedib0t/go-pretty
//	Used by      command, bench and bench/peers; neither a host nor the browser links it
package grid
