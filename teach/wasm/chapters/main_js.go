// Chapters is the small WebAssembly program of the teaching page. It runs only "Paxos step by step", so
// that the first visit need not load the whole family.
package main

import (
	"runtime/debug"
	"syscall/js"

	"paxon/teach/internal/chapters"
)

func main() {
	debug.SetGCPercent(400) // The heap is small, and a collection stops the page.
	js.Global().Set("paxonLearn", js.FuncOf(func(_ js.Value, args []js.Value) any {
		return chapters.HandleJSON(args[0].String())
	}))
	select {}
}
