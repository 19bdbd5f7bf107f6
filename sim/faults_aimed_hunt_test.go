//go:build hunt

package sim_test

import (
	"testing"
)

func TestManyAimedSchedules(t *testing.T) { aimedSchedules(t, 20) }
