//go:build long

package consensustest_test

import (
	"testing"
)

func TestHunt(t *testing.T) { hunts(t, 100) }
