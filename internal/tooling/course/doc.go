// Package course makes the files that lie beside the teaching page: a PDF for each plan, a handout and notes.
//
//	Implements   Course.Make, RemoveStale
//	Uses         teach/stories, internal/tooling/slide;
//	             go-pdf/fpdf and the font DejaVu Sans Condensed for the PDF
//
// docs/teaching.md describes the files.
package course
