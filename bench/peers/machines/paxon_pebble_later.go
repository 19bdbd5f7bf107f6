//go:build go1.28

package machines

import (
	"context"
	"fmt"
	"runtime"

	"paxon/bench"
)

func openPebble(context.Context, bench.Setup) (Store, error) {
	return nil, fmt.Errorf("%s cannot compile Pebble's database for this row: set GOTOOLCHAIN=go1.27.5",
		runtime.Version())
}
