package judge

import (
	"fmt"
	"slices"
	"strings"

	"paxon/internal/killboard/brokenregister"
	"paxon/internal/prose"
	"paxon/seasons"
	"paxon/seasons/fall"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/labs/kit"
)

// Lab7 is the exam of a test.
func Lab7(test func(t *kit.T)) *Exam { return &Exam{lab: 7, test: test} }

// quarry is a broken part that a test must find.
type quarry struct {
	name  string  // In the gallery of registertest.
	needs sim.Act // No run without this act shows the flaw.
	hint  string
}

func quarries() []quarry {
	return []quarry{
		{"minority", sim.ActCut, "A process that is cut off gets one answer."},
		{"lowest-wins", sim.ActCut, "The two answers of one read must have different values."},
		{"forgotten-promise", sim.ActCrash, "Only a lower round can show that a promise is gone."},
		{"lost-value", sim.ActCrash, "The read must not reach a copy that still has the value."},
		{"ack-before-force", sim.ActHold, "The record must still be in flight when the write returns."},
	}
}

const brokenPrefix = "gallery/"

// gallery has the two sound parts, and then the quarries.
func gallery() (l teach.Library) {
	fast, _ := seasons.Compose(fall.Season()) // One season contradicts none.
	l.Subjects = []sim.Subject{{Variant: seasons.Paxos()}, {Variant: fast}}
	for n := range l.Subjects {
		l.Subjects[n].Variant.Name = "sound/" + l.Subjects[n].Variant.Name
	}
	parts := brokenregister.Parts()
	for _, q := range quarries() {
		v := seasons.Paxos()
		v.Name = brokenPrefix + q.name
		n := slices.IndexFunc(parts, func(p brokenregister.Part) bool { return p.Name == q.name })
		v.Registers = parts[n].Factory
		l.Subjects = append(l.Subjects, sim.Subject{Variant: v})
	}
	return l
}

func (e *Exam) judgeTest(o Options) (r Result) {
	subjects, runs, events := gallery().Subjects, 0, 0
	for _, u := range subjects {
		sessions, report := kit.Try(e.test, e.pulsing(u.Variant))
		for _, s := range sessions {
			runs, events = runs+1, events+s.Events()
		}
		name, flawed := strings.CutPrefix(u.Variant.Name, brokenPrefix)
		switch {
		case !flawed && report != nil:
			return falseAlarm(o, replayed(u, sessions), report)
		case flawed && report == nil:
			if len(r.Failed) == 0 {
				v := survivor(name, replayed(u, sessions))
				v.sound = v.yours.beside(subjects[0])
				r = v.result(o, title(7, "not passed"), "The broken part `"+name+"` passes your test.")
			}
			r.Failed = append(r.Failed, name)
		}
	}
	if len(r.Failed) == len(quarries()) {
		r.Failed = append(r.Failed, works)
	}
	if len(r.Failed) == 0 {
		return passed(7, fmt.Sprintf(
			"Your test passes %d sound parts and finds %d broken ones, in %s with %d events.",
			len(subjects)-len(quarries()), len(quarries()), prose.Counted(runs, "run"), events))
	}
	return r
}

// replayed plays the runs of a test again, with traces. A test without a run gets an empty one.
func replayed(u sim.Subject, sessions []*sim.Session) (runs []*played) {
	if len(sessions) == 0 {
		return []*played{play(u, sim.NewSchedule(u.Variant, sim.LevelRegister, 3))}
	}
	for _, s := range sessions {
		runs = append(runs, play(u, s.Schedule()))
	}
	return runs
}

func falseAlarm(o Options, runs []*played, report *kit.Report) Result {
	v := evidence{yours: runs[report.Run], difference: differs(report.Event,
		fmt.Sprintf("Your test reports %.200q in its run %d, but no property has fallen.", report.Text,
			report.Run+1),
		"Which property demands the result that your test expects?",
		"A sound operation may abort, or wait.", "An operation guarantees nothing without a quorum.")}
	r := v.result(o, title(7, "not passed"), "A sound part fails your test.")
	r.Failed = []string{fair}
	return r
}

// survivor says how near a test has come to a flaw. It shows the learner's own run, and not one that
// succeeds.
func survivor(name string, runs []*played) *evidence {
	q := quarries()[slices.IndexFunc(quarries(), func(q quarry) bool { return q.name == name })]
	for n, run := range runs {
		if fallen := run.Fallen(); len(fallen) > 0 {
			return &evidence{yours: run, difference: differs(fallen[0].Event,
				fmt.Sprintf("Your run %d provokes the flaw, but the test does not check the result: %s.",
					n+1, fallen[0].Detail),
				"How does this operation end with a sound part?", promise(fallen[0].Property))}
		}
	}
	deed := map[sim.Act]string{
		sim.ActCut: "isolates a process", sim.ActCrash: "restarts a process", sim.ActHold: "stalls a disk",
	}[q.needs]
	run, text := runs[len(runs)-1], "No run of your test "+deed+", so the flaw stays hidden."
	if n := slices.IndexFunc(runs, func(p *played) bool { return p.did(q.needs) }); n >= 0 {
		run, text = runs[n], fmt.Sprintf("Your run %d %s, but no property falls in any run.", n+1, deed)
	}
	return &evidence{yours: run, difference: differs(run.Events(), text,
		"In which situation does this flaw change the result of an operation?",
		"Isolation decides which copies answer an operation.", q.hint)}
}
