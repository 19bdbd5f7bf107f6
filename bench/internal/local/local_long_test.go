//go:build unix && long

package local_test

import (
	"testing"

	"paxon/bench/internal/local"
)

func TestEachContender(t *testing.T) { measure(t, local.Contenders()) }
