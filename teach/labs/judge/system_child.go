//go:build unix

package judge

import (
	"bytes"
	"cmp"
	"context"
	"encoding/gob"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"paxon/process"
	"paxon/teach/labs/internal/replica"
)

// childVariable is set in the environment of a process of lab 10. Its inputs come on descriptor 3, and its
// answers leave on 4.
const childVariable = "PAXON_LAB_PROCESS"

// birth is the first input of a process.
type birth struct {
	Self   process.ID
	File   string
	Now    time.Duration
	Memory uint64
}

// answer is the output of a step, or the failure of the process's file.
type answer struct {
	replica.Output
	Failure string
}

// child is a process of lab 10, as its parent has it.
type child struct {
	command *exec.Cmd
	pipes   []*os.File
	inputs  *gob.Encoder
	answers *gob.Decoder
	said    bytes.Buffer
}

// startChild starts the running program again.
func (e *Exam) startChild(b birth) (*child, error) {
	b.Memory = cmp.Or(e.memory, 1<<30)
	program, noProgram := os.Executable()
	request, noRequest := json.Marshal(Request{Memory: b.Memory}) // Main begins with one.
	theirInputs, inputs, noInputs := os.Pipe()
	answers, theirAnswers, noAnswers := os.Pipe()
	defer closeAll(theirInputs, theirAnswers)
	// Other flags of a test would have the child write the parent's files.
	args := slices.DeleteFunc(slices.Clone(os.Args[1:]), func(arg string) bool {
		return strings.HasPrefix(arg, "-test.") && !strings.HasPrefix(arg, "-test.run")
	})
	c := &child{
		command: exec.CommandContext(context.Background(), program, args...),
		pipes:   []*os.File{inputs, answers},
		inputs:  gob.NewEncoder(inputs), answers: gob.NewDecoder(answers),
	}
	c.command.Env = []string{childVariable + "=1"}
	c.command.ExtraFiles = []*os.File{theirInputs, theirAnswers}
	c.command.Stdin, c.command.Stderr = bytes.NewReader(request), &c.said
	err := errors.Join(noProgram, noRequest, noInputs, noAnswers)
	if err == nil {
		err = c.command.Start()
	}
	if err != nil {
		closeAll(c.pipes...)
		return nil, err
	}
	c.ask(b)
	return c, nil
}

func (c *child) ask(input any) { _ = c.inputs.Encode(input) } // If the process has ended, answer tells.

func (c *child) answer() (a answer, alive bool) {
	err := c.answers.Decode(&a)
	return a, err == nil
}

// kill sends SIGKILL, and returns the standard error of the process.
func (c *child) kill() (said string) {
	_ = c.command.Process.Kill() // It may have ended.
	_ = c.command.Wait()         // The error is the signal.
	closeAll(c.pipes...)
	return c.said.String()
}

func closeAll(pipes ...*os.File) {
	for _, pipe := range pipes {
		_ = pipe.Close() // A pipe has nothing to lose.
	}
}

// serveIfAsked returns only if this program is no process of lab 10. Such a process ends with its parent.
func (e *Exam) serveIfAsked() {
	replica.RegisterMessages()
	if os.Getenv(childVariable) == "" {
		return
	}
	defer func() {
		if p := recover(); p != nil { // A test would report it on the standard output.
			stop(fmt.Sprint("panic: ", p))
		}
	}()
	inputs, answers := gob.NewDecoder(os.NewFile(3, "inputs")), gob.NewEncoder(os.NewFile(4, "answers"))
	var b birth
	if err := inputs.Decode(&b); err != nil {
		stop(childVariable + " is set: expected that only in a process that the judge has started")
	}
	Guard(b.Memory, e.pulse.Load)
	r, err := replica.Open(e.system.replica, b.Self, b.File, b.Now)
	for in := (replica.Input{}); inputs.Decode(&in) == nil; in = (replica.Input{}) {
		var a answer
		if e.pulse.Add(1); err == nil {
			a.Output, err = r.Step(in)
		}
		if err != nil {
			a.Failure = err.Error()
		}
		if answers.Encode(a) != nil {
			break
		}
	}
	stop("the parent has ended")
}
