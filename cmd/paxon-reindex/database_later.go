//go:build go1.28

package main

import (
	"fmt"
	"runtime"

	"paxon/node/storage"
)

func openDatabase(string) (storage.Database, error) {
	const advice = "take the program of a release, or run in a clone: " +
		"GOTOOLCHAIN=go1.27.5 go build ./cmd/paxon-reindex"
	return nil, fmt.Errorf("%s has built this program, and cannot compile Pebble's database: %s",
		runtime.Version(), advice)
}
