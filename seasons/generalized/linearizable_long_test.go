//go:build long

package generalized_test

import (
	"testing"
)

func TestLinearizable(t *testing.T) { runsAreLinearizable(t, 15) }
