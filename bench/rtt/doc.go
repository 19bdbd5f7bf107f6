// Package rtt reads the round trips between places from files.
//
//	Implements   Read, ReadFile, Matrix
//	Used by      bench/tables and paxon bench, whose flag --rtt names a file
//	Requests     Read(reader), ReadFile(path)
//	Indications  a Matrix; an *Error with the line and the column of a mistake
//
// A file has a table or a list. A table has the names of the places in its first row and its first column:
//
//	      , Frankfurt, Dublin, Tokyo
//	Frankfurt,        ,       ,
//	Dublin   ,    25.1,       ,
//	Tokyo    ,   226.4,  203.0,
//
// One triangle is enough, and the other may be empty or have zeros. The diagonal may have the round trip
// within a place. Without a value it is 0.
// A list has a pair of places in each line:
//
//	from, to, ms
//	Frankfurt, Dublin, 25.1
//	Frankfurt, Tokyo, 226.4
//	Dublin, Tokyo, 203.0
//
// The first line of a list may be left out. With it, the columns may have any order, and others are ignored.
//
// Cells are separated by commas, semicolons or tabs. A decimal comma is possible where the separator is
// another one. Times are milliseconds, or have a unit: 12.3ms, 200us, 0.1s. Empty lines and lines that
// begin with # are ignored. So are a title of one cell, a line "sep=;" above the cells, and all that lies
// outside a Markdown fence. The name of a place has no control characters.
//
// Properties:
//
//	T1 Symmetry  the round trip between two places is the same from both. If a file has two different times
//	             for the two directions, it is their mean
//	T2 Whole     a Matrix has a time for each pair of places
package rtt
