// Package slide draws runs for slides and handouts, with the words, colours and tokens of the teaching page.
//
//	Implements   Page, a list of shapes; Of and Picture, which draw a scene.Still; Page.SVG
//	Uses         internal/tooling/scene
//
// The package has no font. It measures text as DejaVu Sans Condensed sets it, so that the WebAssembly and
// the PDF of a course break their lines alike. Lengths are in points, from the top left corner.
package slide
