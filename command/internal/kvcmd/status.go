package kvcmd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"
)

// Status returns the status of the process at an address as JSON. If within is not 0, it also returns that of
// each peer that answers in that time, by its number.
func (a Access) Status(
	ctx context.Context, address string, within time.Duration,
) (own string, others map[string]string, err error) {
	var args []any
	if within > 0 {
		args = []any{within.String()}
	}
	texts, err := a.request(ctx, address, "PAXON.STATUS", args...)
	switch {
	case err != nil && strings.Contains(err.Error(), "unknown command"):
		return "", nil, errors.New("its build has no status at this port: upgrade it, or use its key metrics")
	case err != nil:
		return "", nil, advise(err)
	case len(texts)%2 == 0:
		return "", nil, fmt.Errorf("%d texts for PAXON.STATUS: expected an odd number", len(texts))
	}
	others = map[string]string{}
	for i := 1; i < len(texts); i += 2 {
		others[texts[i]] = texts[i+1]
	}
	return texts[0], others, nil
}
