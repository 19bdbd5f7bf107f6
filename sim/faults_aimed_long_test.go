//go:build long

package sim_test

import (
	"testing"
)

func TestManyAimedSchedules(t *testing.T) { aimedSchedules(t, 20) }

func TestAimedScheduleIsTheRun(t *testing.T) { aimedSchedules(t, 1) }
