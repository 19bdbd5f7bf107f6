// Package journal keeps the results of a benchmark in a file, so that a later run goes on from them.
//
// The file has lines of JSON. The first line names the format. Each other line is an object with one key.
// Lines may be blank, or end with CRLF. A last line that lacks its newline and is no JSON is torn, and is
// dropped.
package journal
