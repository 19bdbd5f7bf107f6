// Package text reads text files as people save them: in UTF-8, with or without a byte order mark, or in
// UTF-16 with one. It also keeps the text of others from commanding a terminal or a spreadsheet.
//
//	Implements   NewReader, Read; IsPlain, Printable, PrintableWriter, OneLine, Brief, Inert
//	Used by      whatever reads a file that people write, or shows what another program has sent
package text
