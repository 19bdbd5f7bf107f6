//go:build long

package store

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// losingAmendments is a planted bug: the short record is lost.
type losingAmendments struct{ WAL }

func (losingAmendments) Amend(byte, uint64, []byte, []byte) {}

func TestTheMapNoticesALostAmendment(t *testing.T) {
	err := compareWithMap(t, 1, 3, func(log WAL) WAL { return losingAmendments{log} })
	require.ErrorContains(t, err, "a put is lost")
}

func TestTheStoreIsAMapThroughPowerCuts(t *testing.T) {
	require.NoError(t, compareWithMap(t, 1, 5, unplanted))
}
