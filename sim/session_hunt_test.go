//go:build hunt

package sim_test

import (
	"testing"
)

func TestClickedIsReplayed(t *testing.T) { clicksAreReplayed(t, 20) }
