//go:build long

package machinetest_test

import (
	"testing"

	"paxon/internal/killboard/slips"
)

func TestTenThousandCommandsHideNoShortState(t *testing.T) { findsInBulk(t, slips.List(1_009, 8_980)) }
