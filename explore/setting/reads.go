package setting

import (
	"fmt"
	"slices"

	"paxon/internal/killboard/brokensurvey"
	"paxon/internal/killboard/flawed"
	"paxon/machine/survey"
	"paxon/machine/survey/surveytest"
	"paxon/process"
	"paxon/seasons"
	"paxon/sim/replay"
)

// composition finds the variant of a setting, and adds the reads if it has any.
func (s Setting) composition() (seasons.Variant, error) {
	v, err := replay.In(s.Catalog).Variant(s.Variant)
	if len(s.Reads) == 0 {
		return v, err
	}
	for _, p := range brokensurvey.Parts() {
		if s.Variant == flawed.Prefix+p.Name {
			return p.Variant, nil
		}
	}
	for i, n := range s.Reads {
		if p := process.ID(i + 1); err == nil && n > 0 && !(v.Surveyable() && v.Roles.Keeps(p)) {
			err = fmt.Errorf("%v of %s reads by a broadcast: expected a process that reads by a survey; "+
				"search its broadcasts instead", p, s.Variant)
		}
	}
	return survey.With(v), err
}

// checkReads rejects reads that no search can have.
func (s Setting) checkReads() error {
	if len(s.Reads) > 0 && (s.Part != Broadcast || len(s.Reads) > s.Processes ||
		slices.Min(s.Reads) < 0 || slices.Max(s.Reads) > mostOfAll) {
		return about("reads", fmt.Errorf("reads %v of part %s: expected part broadcast, and at most one "+
			"number for each process, of 0 to %d", s.Reads, s.Part, mostOfAll))
	}
	return nil
}

// ofReads are the searches of reads by surveys.
func ofReads() []Row {
	two := reading("crash-stop", 0, 0, 0, 1)
	two.Broadcasts, two.Instances = []int{2}, 2
	rivals := rivalReads("quorums=2:1")
	rivals.Processes = 2
	return []Row{
		{reading("paxos", 0, 0, 0, 1), 14110, 49955, 23, false},
		{reading("paxos", 0, 0, 0, 2), 222330, 1042352, 29, true},
		{reading("paxos", 1, 0, 0, 1), 1061641, 5572615, 30, true},
		{reading("winter", 1, 0, 0, 1), 185928, 2459517, 22, true},
		{reading("summer", 0, 0, 0, 1), 3843, 18959, 20, false},
		{reading("quorums=3:1", 0, 0, 0, 1), 4424, 15041, 24, false},
		{reading("roles=pal.l.l", 1, 0, 0, 2), 19869, 126984, 19, false},
		{reading("two-votes", 0, 1, 0, 1), 307010, 1415736, 27, true},
		{two, 898509, 14921659, 27, true},
		{rivals, 9447, 32899, 23, false},
	}
}

// reading is a search in which p1 leads and broadcasts one message.
func reading(variant string, crashes int, reads ...int) Setting {
	s := one(Broadcast, variant, crashes, crashes, 1)
	s.Broadcasts, s.Elections, s.Reads = []int{1}, []int{1}, reads
	return s
}

// rivalReads is a search in which p2 reads, and may lead as well. Then p1 may follow it.
func rivalReads(variant string) Setting {
	s := reading(variant, 0, 0, 1)
	s.Elections = []int{2, 1}
	return s
}

// ReadsFallen are searches of reads that are broken on purpose.
func ReadsFallen() []Fallen {
	fallen := func(s Setting, choices int) Fallen {
		s.Variant = flawed.Prefix + s.Variant
		return Fallen{Setting: s, Violates: surveytest.Latest, Choices: choices}
	}
	return []Fallen{
		fallen(rivalReads("confirms-leader"), 10),
		fallen(reading("survey-majority-of-all", 0, 0, 0, 1), 7),
		fallen(reading("survey-delivered-only", 0, 0, 0, 1), 13),
		fallen(reading("survey-stale-answers", 0, 0, 0, 2), 15),
		fallen(reading("survey-numbers-restart", 1, 0, 0, 2), 10),
		fallen(reading("survey-joined", 0, 0, 0, 2), 14),
		fallen(reading("survey-recovered-answers", 1, 0, 0, 1), 11),
	}
}
