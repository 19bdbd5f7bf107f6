// Package stories has the stories and the lecture of the teaching page, and reads those of a teacher.
//
//	Implements   All, Lecture (built in); Read, ReadLecture (from files); Papers (for print)
//	Uses         teach, draw; internal/yamltree and goccy/go-yaml for the syntax of a lecture
//
// The package is not part of the WebAssembly. Its results reach the browser as teach.Content.
// docs/stories.md describes the files.
package stories
