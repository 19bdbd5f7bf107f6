package kvcmd

import (
	"context"
	"fmt"

	"paxon/internal/envelope"
)

// Founding asks the process at an address how far it is from being ready. With permit, it first lets that
// process found its cluster.
func (a Access) Founding(ctx context.Context, address string, permit bool) (f envelope.Founding, err error) {
	var args []any
	if !permit {
		args = []any{"STATUS"}
	}
	texts, err := a.request(ctx, address, "PAXON.INIT", args...)
	if err != nil {
		return f, advise(err)
	}
	if len(texts) != 2 {
		return f, fmt.Errorf("%s answered PAXON.INIT with %d texts: expected 2", address, len(texts))
	}
	return envelope.Founding{AwaitsInit: texts[0] == "true", Problem: texts[1]}, nil
}
