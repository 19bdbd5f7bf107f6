//go:build long

package walk_test

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheUsualRegisterWalks(t *testing.T) {
	require.Len(t, registerWalks(t, 1, 16), 27, "the kinds of steps that were taken")
}
