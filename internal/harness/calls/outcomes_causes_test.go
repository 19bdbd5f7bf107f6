package calls_test

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"syscall"

	"paxon/client"
	"paxon/machine"
	"paxon/machine/state"
	"paxon/node"
	"paxon/node/backup"
	"paxon/tob"
)

// cause is the error of another call, which ends a context.
type cause struct {
	err error
	// passes reports whether the error of this call tells the outcome of that call.
	passes func(error) bool
}

func sentinel(outcome error) cause {
	return cause{outcome, func(err error) bool { return errors.Is(err, outcome) }}
}

func typed[E error](outcome E) cause { return cause{outcome, has[E]} }

func has[E error](err error) bool {
	_, found := errors.AsType[E](err)
	return found
}

// unsent is an error after which a request has certainly had no effect.
func unsent(outcome error) cause {
	return cause{outcome, func(err error) bool { return !client.MayBeDelivered(err) }}
}

// effect is the error of a command. This call may have the same effect by itself, but only one.
func effect(outcome error) cause {
	return cause{fmt.Errorf("%w: %w", errProgram, outcome), func(err error) bool {
		twoEffects := errors.Is(err, machine.ErrNoEffect) && errors.Is(err, machine.ErrUnknown)
		return twoEffects || errors.Is(err, machine.ErrResultGone)
	}}
}

// errProgram is a program's own error.
var errProgram = errors.New("the order is withdrawn")

// listError cannot be compared by ==.
type listError []error

func (l listError) Error() string   { return errors.Join(l...).Error() }
func (l listError) Unwrap() []error { return l }

var errDial = &net.OpError{Op: "dial", Net: "tcp", Err: syscall.ECONNREFUSED}

var causes = []cause{
	effect(machine.ErrNoEffect),
	effect(machine.ErrUnknown),
	effect(machine.ErrResultGone),
	sentinel(machine.ErrTicketUsed),
	sentinel(machine.ErrSessionExpired),

	sentinel(node.ErrNotSent),
	sentinel(node.ErrExpired),
	sentinel(node.ErrForgotten),
	sentinel(node.ErrTaken),
	sentinel(node.ErrUnsigned),
	sentinel(node.ErrReplica),
	sentinel(node.ErrRemoved),
	sentinel(node.ErrUnreadable),
	sentinel(node.ErrReconfiguring),
	typed(&node.TooLargeError{}),
	typed(&node.OverLimitError{}),
	typed(&node.TruncatedError{}),
	typed(&node.ConfigError{}),
	typed(&tob.EditError{}),
	{state.ErrDamaged, has[*backup.InvalidError]},

	unsent(errDial),
	unsent(listError{errProgram, errDial}),
	unsent(client.ErrNoKey),
	unsent(&client.RefusedError{Outcome: "not delivered"}),
	unsent(&client.TLSError{}),
	unsent(&tls.CertificateVerificationError{Err: errProgram}),

	sentinel(io.EOF),
	{&url.Error{Op: "Get", Err: io.EOF}, sentinel(io.EOF).passes},
}
