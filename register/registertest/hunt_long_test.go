//go:build long

package registertest_test

import (
	"testing"
)

func TestHunt(t *testing.T) { hunts(t, 100) }
