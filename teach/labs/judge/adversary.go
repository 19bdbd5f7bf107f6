package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"paxon/internal/prose"
	"paxon/seasons"
	"paxon/sim"
	"paxon/teach"
	"paxon/teach/labs"
)

// The numbers of interventions of the shortest known answers to lab 6: for any two values, and for a
// learner's own goal.
const (
	par    = 5
	ownPar = 6
)

// Lab6 judges an adversary's schedule by a learner's own goal, or by the zero Goal, which any two values
// meet. The answer is a link, or the text of a schedule.json. The verdict is in the Words of the options, and
// its links need only the zero teach.Library.
func Lab6(o Options, goal labs.Goal, answer string) Result {
	u, s, err := readAnswer(answer)
	if err != nil {
		return Result{Failed: []string{breaks}, Verdict: teach.Verdict{
			Title: title(6, "not passed"), Text: "The answer is no run of this lab.", Output: err.Error(),
			Link: labs.Target,
		}}
	}
	disagrees := func(p *played) bool {
		return slices.ContainsFunc(p.Fallen(), func(f sim.Property) bool {
			return f.Property == sim.ConsensusAgreement
		})
	}
	yours := playWhile(u, s, func(p *played) bool {
		return !disagrees(p) && (p.Events() < s.Events || len(p.Plans()) > 0)
	})
	yours.Forget()
	v := &evidence{yours: yours, sound: yours.beside(sim.Subject{Variant: seasons.Paxos()})}
	if !disagrees(yours) {
		v.difference = harmless(yours)
		r := v.result(o, title(6, "not passed"),
			"Agreement still holds. *"+promise(sim.ConsensusAgreement)+"*")
		r.Failed = []string{breaks}
		return r
	}
	shortest := par
	if goal != (labs.Goal{}) {
		if shortest, v.difference = ownPar, besideTheGoal(yours, goal); v.difference != nil {
			r := v.result(o, title(6, "not passed"), "Two values are decided, but your goal is another. *"+
				goal.Task()+"*")
			r.Failed = []string{breaks}
			return r
		}
	}
	v.difference = differs(yours.Events(), "Two values are decided.", "")
	r := v.result(o, title(6, "passed"), fmt.Sprintf("Your schedule has %s. The shortest known one has %d.",
		prose.Counted(len(yours.Done()), "intervention"), shortest))
	r.Verdict.Passed, r.Par = true, shortest
	r.Verdict.Text += next(6)
	return r
}

// besideTheGoal says how the decisions of a run miss a goal. It is nil if they meet it.
func besideTheGoal(yours *played, goal labs.Goal) *difference {
	decided := slices.DeleteFunc(slices.Clone(yours.Observations()), func(o sim.Witness) bool {
		return o.Kind != sim.ReturnPropose || !o.OK
	})
	last := decided[len(decided)-1] // It has broken the agreement.
	var all []labs.Decision
	for _, o := range decided {
		if o.Instance == last.Instance {
			all = append(all, labs.Decision{
				Process: o.Process, Value: string(o.Value), Round: o.Round.Number,
			})
		}
	}
	switch first, second := slices.Index(all, goal.First), slices.Index(all, goal.Second); {
	case first < 0 || second < 0:
		return differs(last.Event, "In your run, "+prose.List(all)+".",
			"Which propose differs from your goal?",
			"A propose on the page has fields for its value and its round.")
	case second < first:
		return differs(last.Event, "The lower round decides first.",
			"What lies between the last acceptance of a value and its proposer's decision?",
			"A proposer decides only when the acknowledgements have reached it.",
			"The proposer's own copy acknowledges after an fsync, too.")
	}
	return nil
}

// The grader replays an answer in its own process, where no limit of --memory applies. These bound it.
const (
	mostAnswerBytes   = 1 << 20
	mostInterventions = 1000
)

// readAnswer takes only the interventions of an answer, and its length. All else is as in labs.Target.
func readAnswer(answer string) (u sim.Subject, s sim.Schedule, err error) {
	if len(answer) > mostAnswerBytes {
		return u, s, fmt.Errorf("%d bytes: expected at most %d; shorten the run",
			len(answer), mostAnswerBytes)
	}
	var link teach.Link
	text := strings.TrimSpace(answer)
	isJSON := strings.HasPrefix(text, "{") && !strings.HasPrefix(text, `{\rtf`)
	if isJSON {
		link.Schedule, err = sim.ReadSchedule(strings.NewReader(answer))
	} else {
		link, err = teach.ParseLink(answer)
	}
	target, unknown := teach.ParseLink(labs.Target)
	if err = cmp.Or(err, unknown); err != nil {
		return u, s, err
	}
	if n := len(link.Schedule.Interventions); n > mostInterventions {
		return u, s, fmt.Errorf("%d interventions: expected at most %d; shorten the run",
			n, mostInterventions)
	}
	setting := func(s sim.Schedule) string {
		return fmt.Sprintf("%q with %d processes at the level %q", s.Variant, s.Processes, s.Level)
	}
	if s = target.Schedule; setting(link.Schedule) != setting(s) {
		return u, s, fmt.Errorf("a run of %s: expected %s; begin with the link #%s",
			setting(link.Schedule), setting(s), labs.Target)
	}
	s.Interventions, s.Events = link.Schedule.Interventions, link.Schedule.Events
	u, err = teach.Library{}.Subject(s.Variant)
	return u, s, cmp.Or(err, s.Valid())
}

// harmless says how far a schedule has come.
func harmless(yours *played) *difference {
	values := map[string]bool{}
	for _, i := range yours.Done() {
		if i.Act == sim.ActCall {
			values[i.Payload] = true
		}
	}
	recoveries := yours.where("start", func(l line) bool { return l.Incarnation > 1 })
	switch d := differInCopies(yours, nil); {
	case len(values) < 2:
		return differs(yours.Events(), "The run proposes fewer than two different values.",
			"Where would a second decision come from?", "On the page, each process can propose.")
	case len(recoveries) == 0:
		return differs(yours.Events(), "No process recovers, so no promise is lost.",
			"When does this composition differ from a sound one?", "A crash alone only silences a copy.")
	case d == nil:
		l := recoveries[len(recoveries)-1]
		return differs(l.number, l.Process.String()+" recovers, but then answers just as a sound copy does.",
			"Which request would a lost promise have stopped?", "A promise stops only lower rounds.",
			"An accepted value survives with its round, so the crash must come before that WRITE.")
	default:
		return differs(d.event,
			"A copy breaks its promise here, but the run ends without two different decisions.",
			"What does each proposer still need for its decision?", "A single refusal aborts an operation.",
			"Step to the end of the run before you take its link.")
	}
}
