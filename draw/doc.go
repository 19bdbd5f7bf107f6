// Package draw makes space-time diagrams, as SVG, of the traces that package sim writes.
//
//	Implements   the pictures of "Deconstructing Paxos", Figures 1 to 3, 8 and 19, for any run
//	Uses         sim.TraceEvent, package tell; nothing outside the standard library
//	Requests     Pages; Slides and Slide; ShiViz, which writes a log for another program that draws
//
// Each process has a horizontal line, time goes from left to right, and an arrow is a message. Time is not
// to scale: each moment at which something happens is a column, as wide as its text needs. When a strip is
// full, the next one begins below it, as in a score. When a page is full, the next page begins. Nothing is
// left out for lack of room.
//
//	story    the operations with begin and end, the messages with all their arrivals, and so on
//	select   what is drawn of that, by process, instance, time and kind
//	layout   the columns and strips, and a place for each label, so that none lies on another
//	render   the pages, or a window of one long strip for each slide
//
// Text is set in a font of fixed width, so that its width does not depend on the machine's fonts. Messages
// differ in their kind of line as well as in colour, so that the diagrams can be printed in grey.
package draw
