//go:build long

package sim_test

import (
	"testing"
)

func TestAimedScheduleIsTheRun(t *testing.T) { aimedSchedules(t, 1) }
