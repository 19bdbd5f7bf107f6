package wait_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"

	"paxon/internal/wait"
	"paxon/tob"
)

var (
	errOutcome = wait.Outcome("no effect")
	errOwn     = errors.New("the order is withdrawn")
)

func ended(cause error) context.Context {
	ctx, cancel := context.WithCancelCause(context.Background())
	cancel(cause)
	return ctx
}

// isError and asError show their error only by one method.
type (
	isError struct{ error }
	asError struct{ error }
)

func (e isError) Is(target error) bool { return errors.Is(e.error, target) }
func (e asError) As(target any) bool   { return errors.As(e.error, target) }

func TestACauseThatCannotMisleadStaysAsItIs(t *testing.T) {
	assert.NoError(t, wait.Cause(t.Context()))
	for _, cause := range []error{
		context.Canceled, context.DeadlineExceeded, errOwn, io.ErrUnexpectedEOF,
		isError{errOwn},
		errors.Join(errOwn, &fs.PathError{Err: syscall.ENOENT}),
		&net.OpError{Op: "read", Err: syscall.ECONNRESET},
	} {
		assert.Equal(t, cause, wait.Cause(ended(cause)))
	}
}

func TestOnlyTheOutcomeOfACauseIsHidden(t *testing.T) {
	for _, outcome := range []error{
		errOutcome, io.EOF, &tob.EditError{}, isError{errOutcome}, asError{&tob.EditError{}},
	} {
		cause := &fs.PathError{Err: errors.Join(errOwn, outcome)}
		err := wait.Cause(ended(cause))
		assert.NotErrorIs(t, err, errOutcome)
		assert.NotErrorIs(t, err, io.EOF)
		assert.NotErrorAs(t, err, new(*tob.EditError))

		assert.ErrorIs(t, err, context.Canceled)
		assert.ErrorIs(t, err, cause)
		assert.ErrorIs(t, err, errOwn)
		assert.ErrorAs(t, err, new(*fs.PathError))
		assert.ErrorContains(t, err, cause.Error())
	}
}

func TestTheFailureOfTheOwnProcessStays(t *testing.T) {
	failure := &tob.EditError{}
	assert.Same(t, failure, wait.CauseAt(ended(failure), failure))

	ofAnotherCall := ended(fmt.Errorf("%w: %w", errOutcome, failure))
	err := wait.CauseAt(ofAnotherCall, failure)
	assert.ErrorAs(t, err, new(*tob.EditError))
	assert.NotErrorIs(t, err, errOutcome)
}

func TestEndedKnowsACallsOwnError(t *testing.T) {
	ctx := ended(errOutcome)
	assert.True(t, wait.Ended(ctx, wait.Cause(ctx)))
	assert.True(t, wait.Ended(ctx, fmt.Errorf("request: %w", errOutcome)))
	assert.False(t, wait.Ended(ctx, errOwn))
	assert.False(t, wait.Ended(ctx, nil))
	assert.False(t, wait.Ended(t.Context(), context.Canceled))
}
