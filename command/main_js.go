package command

import (
	"fmt"
	"math/rand/v2"

	"paxon/command/internal/shell"
	"paxon/process"
	"paxon/seasons"
	"paxon/teach"
	"paxon/teach/wasm"
)

// Main answers the teaching page, with the four seasons of the paper and those given here. It does not
// return. It panics if a season cannot be used.
func Main(own ...seasons.Season) {
	c, err := shell.CatalogOf(own)
	if err != nil {
		panic(fmt.Errorf("the seasons that main gives to command.Main: %w", err))
	}
	wasm.Serve(teach.Library{Catalog: c})
}

// MainWithPayload is Main. The page runs no benchmark, so it needs no payloads.
func MainWithPayload(_ func(key string, at process.ID, random *rand.Rand) []byte, own ...seasons.Season) {
	Main(own...)
}
