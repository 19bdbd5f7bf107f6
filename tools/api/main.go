// Command api writes the exported declarations of a Go module. Its tests compare those of each released
// commit, in testdata, with today's.
//
//	git worktree add DIR COMMIT
//	go -C tools run ./api DIR > tools/api/testdata/COMMIT.txtar
//
// A file in testdata never changes. It is text, where the export data that apidiff writes is several times
// as large and cannot be read by people.
package main

import (
	"fmt"
	"os"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintf(os.Stderr, "api: %d arguments: expected one, the root of a Go module\n", len(os.Args)-1)
		os.Exit(2)
	}
	out, err := declarations(os.Args[1])
	if err != nil {
		fmt.Fprintln(os.Stderr, "api:", err)
		os.Exit(1)
	}
	if _, err := os.Stdout.Write(out); err != nil {
		fmt.Fprintln(os.Stderr, "api:", err)
		os.Exit(1)
	}
}
