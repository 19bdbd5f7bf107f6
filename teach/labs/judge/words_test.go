package judge_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/process"
	"paxon/register"
	"paxon/sim/tell"
	"paxon/teach"
	"paxon/teach/labs"
	"paxon/teach/labs/judge"
	"paxon/teach/labs/kit"
)

const ownText = "a copy of *READ in this round"

// panicky is an acceptor that logs a student's text, and panics with it.
type panicky struct{ net kit.Net }

func (p panicky) OnRead(from process.ID, k register.Round) {
	p.net.AckRead(from, k, register.Round{}, nil)
}

func (panicky) OnWrite(process.ID, register.Round, register.Value) {
	kit.Log(ownText)
	panic(ownText)
}

func TestAStudentsTextStays(t *testing.T) {
	exam := judge.Lab1(func(net kit.Net) panicky { return panicky{net} })
	r := exam.Judge(judge.Options{})
	assert.Contains(t, r.Verdict.Output, "panic: "+ownText)
	assert.Contains(t, r.Verdict.Output, "p1: "+ownText)
	assert.Contains(t, r.Picture, "Accept 1")
	assert.NotContains(t, r.Picture, "an acceptor of")
	desk := teach.Desk{Library: exam.Library()}
	desk.Handle(teach.Request{Op: "load", Content: &teach.Content{Verdict: &r.Verdict}})
	page, err := json.Marshal(desk.Handle(teach.Request{Op: "words", Text: "lamport"}))
	assert.NoError(t, err)
	assert.Contains(t, string(page), ownText)
	assert.NotContains(t, string(page), "an acceptor of")

	r = judge.Lab7(func(t *kit.T) {
		t.NewRun().Write(1, 1, "X")
		t.Errorf(ownText)
	}).Judge(judge.Options{})
	assert.Contains(t, r.Verdict.Text, ownText)
	assert.Contains(t, r.Picture, "Accept 1: X")

	renamed := strings.Replace(solution(t, labs.All()[5]), "vY", "vcopy", 1)
	r = judge.Lab6(judge.Options{}, labs.Goal{}, renamed)
	assert.True(t, r.Verdict.Passed)
	assert.Contains(t, r.Picture, "2: copy")
	assert.NotContains(t, r.Picture, "acceptor")
}

// The vocabulary changes the verdict, and nothing that a grade has.
func TestWords(t *testing.T) {
	answer := strings.Replace(solution(t, labs.All()[5]), "=41", "=36", 1)
	usual := judge.Lab6(judge.Options{}, labs.Goal{}, answer)
	paper := judge.Lab6(judge.Options{Words: tell.Paper}, labs.Goal{}, answer)
	assert.Contains(t, usual.Verdict.Text, "An acceptor breaks its promise")
	assert.Contains(t, usual.Picture, "Prepare")
	assert.Contains(t, paper.Verdict.Text, "A copy breaks its promise")
	assert.Contains(t, paper.Picture, "READ")
	assert.Equal(t, paper.Failed, usual.Failed)
}
