package judge

import (
	"fmt"
	"strings"

	"paxon/teach"
	"paxon/teach/labs/internal/service"
	"paxon/teach/labs/kit"
)

// Lab11 is the exam of the server and the client of a key-value store on Paxon's log.
func Lab11[S kit.Server, C kit.Client](
	newServer func(kit.ServerHost) S, newClient func(kit.ClientHost) C,
) *Exam {
	return &Exam{lab: 11, service: &service.Parts{
		NewServer: func(h kit.ServerHost) kit.Server { return newServer(h) },
		NewClient: func(h kit.ClientHost) kit.Client { return newClient(h) },
	}}
}

// serviceRubric has a criterion for each stage.
func serviceRubric() (criteria []criterion) {
	for _, s := range service.Stages() {
		criteria = append(criteria, criterion{name: s.Name, points: s.Points})
	}
	return criteria
}

// judgeService gives points up to the first stage that fails. A store that is safe because it never answers
// thus gets few.
func (e *Exam) judgeService(o Options) Result {
	outcome := e.service.Judge(service.Options{
		Seed: o.Seed, Explain: !o.Grade, Progress: o.Progress, Pulse: func() { e.pulse.Add(1) },
	})
	stages, f := service.Stages(), outcome.Failure
	if f == nil {
		text := fmt.Sprintf("Your store has passed all %d stages, in %d random runs with %d calls.",
			len(stages), outcome.Runs, outcome.Calls)
		return passed(e.lab, text)
	}
	stage := stages[f.Stage]
	lead := fmt.Sprintf("Stage %d of %d, “%s”, fails. *%s*", f.Stage+1, len(stages), stage.Name, stage.Text)
	r := Result{
		Verdict: teach.Verdict{
			Title: title(e.lab, "not passed"), Text: lead + "\n\n" + f.Text,
			Question: f.Question, Hints: f.Hints,
			Output: strings.Trim(f.Output+"\n\n"+ownFrames(f.Stack), "\n"),
		},
		Failed:  []string{stage.Name},
		Picture: Fitted(f.Picture),
	}
	for _, missed := range stages[f.Stage+1:] {
		r.Unreached = append(r.Unreached, missed.Name)
	}
	return r
}
