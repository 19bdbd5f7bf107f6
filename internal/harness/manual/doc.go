// Package manual reads the Markdown pages of the repository, for the tests that keep them true.
//
//	Implements   BrokenLinks and CommandLines, over a file tree
//	Used by      the tests of docs and of command
//
// It knows the Markdown that these pages use: headings with #, inline links, link definitions, code spans,
// and fenced and indented code. Anchors are those of GitHub. Nothing is fetched, and nothing is run.
package manual
