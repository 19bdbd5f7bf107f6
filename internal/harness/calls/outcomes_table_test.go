package calls_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"testing/synctest"

	"github.com/stretchr/testify/assert"

	"paxon/client"
	"paxon/kv/commuting"
	"paxon/kv/ordered"
	engine "paxon/kv/registers"
	"paxon/machine"
	"paxon/node"
	"paxon/tob"
)

// moment is when the context of a call ends.
type moment string

const (
	before   moment = "before"
	inFlight moment = "in flight"
	inAnswer moment = "in the answer" // Only over HTTP.
)

// trial is one call, whose context ends with one cause.
type trial struct {
	method string
	moment moment
	number int
	mark   string // The payload, command or key.
	ctx    context.Context
	cancel func()
}

// scene is a running cluster.
type scene struct {
	// prepare returns the object to call, and arguments.
	prepare func(*trial) (object any, arguments []any)
	// interrupt runs a call, and cancels its context meanwhile.
	interrupt func(tr *trial, call func())
	// effects tells how often a call has taken effect in the end.
	effects func(*trial) int
}

// subject is a type whose methods are tried.
type subject struct {
	object any
	open   func(*testing.T) scene
	// writes are the methods whose effects the scene counts.
	writes []string
	// quick are the methods that need no event loop, and may succeed. All others must fail in flight.
	quick    []string
	overHTTP bool
}

var (
	broadcasts = []string{"Broadcast", "BroadcastAs", "BroadcastSigned"}
	submits    = []string{"Submit", "SubmitAll", "SubmitAllAs", "SubmitSigned"}
	commands   = []string{"Do", "Submit"}
	changes    = []string{"Change", "Begin", "ChangeAll", "BeginAll", "Submit"}
)

var subjects = []subject{
	{
		object: new(node.Node), open: openNode,
		writes: slices.Concat(broadcasts, submits, []string{"Edit"}),
		quick:  slices.Concat(submits, []string{"AwaitLeader", "AwaitFounding"}),
	},
	{object: new(node.Cursor), open: openCursor},
	{
		object: new(node.Registers), open: openRegisters, writes: changes,
		quick: slices.Concat(submits, []string{"AwaitFounding"}),
	},

	{
		object: new(machine.Replica[counts]), open: openReplica, writes: commands,
		quick: slices.Concat(submits, []string{"AsLeader"}), // Only its first call claims a term.
	},
	{object: new(machine.Session), open: openSession, writes: commands},
	{object: new(machine.Term), open: openTerm, writes: commands, quick: submits},
	{object: new(machine.Follower), open: openFollower},

	{object: new(engine.Engine), open: openRegistersEngine, writes: changes},
	{object: new(ordered.Engine), open: openOrderedEngine, writes: changes},
	{object: new(commuting.Engine), open: openCommutingEngine, writes: changes},

	{
		object: new(client.Client), open: openClient, overHTTP: true,
		writes: slices.Concat(broadcasts, []string{"Stream", "ShortStream"}),
	},
	{object: new(client.Group), open: openGroup, overHTTP: true},
	{object: new(client.Quorum), open: openQuorum, overHTTP: true, writes: broadcasts},

	{
		object: new(files), open: openFiles,
		writes: []string{"Restore"},
		quick:  []string{"Check", "CheckSnapshots"},
	},
}

// cross tries one method with each cause at each moment.
func (s subject) cross(t *testing.T, method string, moments ...moment) {
	t.Helper()
	scene := s.open(t)
	number := 0
	for _, moment := range moments {
		for _, cause := range causes {
			number++
			ctx, cancel := context.WithCancelCause(t.Context())
			mark := fmt.Sprint("mark ", number)
			tr := &trial{method, moment, number, mark, ctx, func() { cancel(cause.err) }}
			err := scene.run(tr)
			what := fmt.Sprintf("%s, with the cause %q: %v", moment, cause.err, err)

			if moment != before && !slices.Contains(s.quick, method) {
				assert.Error(t, err, "a clean end, %s", what)
			}
			if err != nil {
				assert.True(t, isInterruption(err, cause), "the scene has not come about, %s", what)
				assert.False(t, cause.passes(err), "the outcome of another call, %s", what)
			}
			if slices.Contains(s.writes, method) {
				assert.Contains(t, possibleEffects(err), scene.effects(tr), what)
			}
		}
	}
}

// run makes the call of a trial.
func (s scene) run(tr *trial) (err error) {
	defer tr.cancel()
	object, arguments := s.prepare(tr)
	call := func() { err = tr.finish(invoke(object, tr.method, append(arguments, tr.ctx))) }
	if tr.moment == before {
		tr.cancel()
		call()
	} else {
		s.interrupt(tr, call)
	}
	return err
}

// isInterruption reports whether a call has failed because its context has ended.
func isInterruption(err error, c cause) bool {
	unanswered := has[*node.StalledError](err) // Healthy and Ready give that for each cause.
	return errors.Is(err, context.Canceled) || errors.Is(err, c.err) || unanswered
}

// possibleEffects tells how often a call may have taken effect, as a program concludes from its error.
func possibleEffects(err error) []int {
	switch {
	case err == nil, errors.Is(err, machine.ErrResultGone), errors.Is(err, node.ErrForgotten):
		return []int{1}
	case errors.Is(err, machine.ErrNoEffect), errors.Is(err, node.ErrUnsigned), !client.MayBeDelivered(err):
		return []int{0}
	case errors.Is(err, node.ErrNotSent), has[*node.TooLargeError](err), has[*node.OverLimitError](err):
		return []int{0}
	case has[*node.ConfigError](err), has[*tob.EditError](err):
		return []int{0}
	}
	return []int{0, 1}
}

// holding returns a scene's interrupt, which holds up an event loop until the call has returned.
func holding(post func(callback func())) func(*trial, func()) {
	return func(tr *trial, call func()) {
		held, released := make(chan struct{}), make(chan struct{})
		go post(func() {
			close(held)
			<-released
		})
		<-held
		go func() {
			defer close(released)
			call()
		}()
		synctest.Wait()
		tr.cancel()
		<-released
		synctest.Wait()
	}
}

func holdingNode(n *node.Node) func(*trial, func()) {
	return holding(func(callback func()) { n.Post(callback) })
}
