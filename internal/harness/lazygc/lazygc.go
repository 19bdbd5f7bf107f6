package lazygc

import (
	"os"
	"runtime/debug"
	"slices"
	"strings"
)

// percent is the GOGC of .ci/flags.
const percent = 400

func init() {
	if applies(os.Getenv("GOGC"), os.Args) {
		debug.SetGCPercent(percent)
	}
}

// applies reports whether a run gets the setting. A benchmark must measure what a user's program gets.
func applies(gogc string, arguments []string) bool {
	benchmarks := func(argument string) bool { return strings.HasPrefix(argument, "-test.bench") }
	return gogc == "" && !slices.ContainsFunc(arguments, benchmarks)
}
