// Package suite has what the conformance suites of the parts share, and their users do not need.
//
//	Search        a search of all states as a run of the layer exhaustive
//	Guard         a run whose panic is a failure
//	Prompt        the driver of scripts, without faults
//	First         the first violation of a run
//	Detail        the text of a violation, with the stack of a panic
//	ShortLayers   the layers of tobtest without its long run
package suite
