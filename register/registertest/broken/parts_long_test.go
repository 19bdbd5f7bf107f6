//go:build long

package broken_test

import (
	"testing"

	"paxon/register/registertest/broken"
)

func TestEveryPartFails(t *testing.T) { partsFail(t, broken.Parts()[2:]) }
