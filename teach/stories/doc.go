// Package stories has the stories and the lectures of the teaching page, and reads those of a teacher.
//
//	Implements   All, Groups, Lectures (built in); Read, ReadLecture (from files); Printer
//	Uses         teach, internal/tooling/slide;
//	             internal/yamltree and goccy/go-yaml for the syntax of a lecture
//
// The package is not part of the WebAssembly. Its results reach the browser as teach.Content.
// docs/stories.md introduces the files, and README.md has their language.
package stories
