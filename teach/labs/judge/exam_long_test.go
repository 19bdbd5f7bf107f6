//go:build long

package judge

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/sim"
	"paxon/teach/labs/kit"
)

// A shipped part never falls and never differs, under the scripts and under random interventions.
func TestSoundPartsDoNotDiffer(t *testing.T) {
	for _, e := range []*Exam{
		Lab2[kit.Copy](nil), Lab3(nil), Lab4[kit.Link](nil),
		Lab5[kit.Detector](nil, nil),
	} {
		e.yours = e.sound
		var schedules []sim.Schedule
		for _, orders := range e.scripts {
			schedules = append(schedules, follow(e.sound, e.begins[0], orders).Session().Schedule())
		}
		for seed := range uint64(100) {
			s := e.sound.Open(e.begins[0], nil)
			for a, n := sim.NewAdversary(s, seed), 0; n < 20; n++ {
				a.Move()
			}
			require.NoError(t, s.Do(sim.Intervention{Act: sim.ActHeal}))
			s.Finish()
			schedules = append(schedules, s.Schedule())
		}
		for _, s := range schedules {
			v := e.examine(s, "")
			require.Empty(t, v.yours.Fallen(), "lab %d: %q", e.lab, v.yours.steps())
			require.Nil(t, v.difference, "lab %d: %q", e.lab, v.yours.steps())
		}
	}
}
