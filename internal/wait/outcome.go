package wait

import (
	"errors"
	"io"
	"net"
	"reflect"
	"slices"
	"strings"
)

// outcomes are the errors that tell what has become of one call. They are a list and no type, because
// errors.Is must be asked for each: a program's error may match one by its method Is.
var outcomes = []error{io.EOF} //nolint:gochecknoglobals // It grows only while packages are initialized.

// Outcome is errors.New for an error that tells what has become of one call. An error that leaves this open,
// such as "closed" or "no leader", is no outcome. Only the declaration of a package's variable may call it.
func Outcome(text string) error { return AsOutcome(errors.New(text)) }

// AsOutcome is Outcome for an error of a protocol package, which cannot import this one.
func AsOutcome(err error) error {
	outcomes = append(outcomes, err)
	return err
}

func isOutcome(err error) bool { return slices.Contains(outcomes, err) }

// misleads reports whether a cause could pass for the outcome of a call, or for a clean end.
func misleads(cause error) bool {
	return matchesOutcome(cause) || isFailedDial(cause) || mayHoldLibraryType(cause)
}

func matchesOutcome(err error) bool {
	return slices.ContainsFunc(outcomes, func(outcome error) bool { return errors.Is(err, outcome) })
}

// isFailedDial reports whether err says that a request was never sent.
func isFailedDial(err error) bool {
	failed, ok := errors.AsType[*net.OpError](err)
	return ok && failed.Op == "dial"
}

// mayHoldLibraryType reports whether errors.As may find an error type of Paxon's libraries in err.
func mayHoldLibraryType(err error) bool {
	if err == nil {
		return false
	}
	if hasLibraryType(err) {
		return true
	}
	switch e := err.(type) { //nolint:errorlint // This is the walk of errors.As.
	case interface{ As(any) bool }: // Some lists of errors show their elements only by this method.
		return true
	case interface{ Unwrap() error }:
		return mayHoldLibraryType(e.Unwrap())
	case interface{ Unwrap() []error }:
		return slices.ContainsFunc(e.Unwrap(), mayHoldLibraryType)
	}
	return false
}

// hasLibraryType reports whether one of Paxon's libraries declares the type of v, or the one that it points
// to. So a new error type needs no entry in a list. Commands and examples are programs like others.
func hasLibraryType(v any) bool {
	t := reflect.TypeOf(v)
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	// A release has another module path than a clone.
	module := strings.TrimSuffix(reflect.TypeFor[ForeignError]().PkgPath(), "internal/wait")
	path, inModule := strings.CutPrefix(t.PkgPath(), module)
	folder, _, _ := strings.Cut(path, "/")
	libraries := []string{"caspaxos", "client", "kv", "machine", "node", "tob"}
	return inModule && slices.Contains(libraries, folder)
}
