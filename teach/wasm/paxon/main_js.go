// Paxon is the WebAssembly program of the teaching page, with the compositions of the paper.
package main

import (
	"paxon/teach"
	"paxon/teach/wasm"
)

func main() { wasm.Serve(teach.Library{}) }
