package machine

import (
	"errors"
	"io"
	"reflect"

	"paxon/machine/internal/untyped"
	"paxon/machine/state"
	"paxon/register"
)

// checkFirstImage finds an unexported field at a start without a snapshot. The first snapshot may be weeks
// away. Only a snapshot shows whether a machine uses MapImage, so a machine with a suspect map is asked for
// one. Its writer fails, so that the machine takes it for abandoned.
func checkFirstImage(m Machine, a *state.Applier) error {
	const depth = 3
	_, durable := m.(Durable)
	if durable || !a.AtStart() || !untyped.HasSuspectMap(reflect.TypeOf(m), depth) {
		return nil
	}
	save, err := a.Snapshot()
	if err == nil {
		_, err = save(abandoning)
	}
	if refusal, is := errors.AsType[untyped.UnexportedError](err); is {
		return refusal
	}
	return nil // A young program may not be able to take snapshots yet.
}

// abandoning is a state.ImageWriter whose writer fails.
func abandoning(_ register.Instance, _ []byte, body func(io.Writer) error) (state.Base, error) {
	reader, writer := io.Pipe()
	_ = reader.Close() // It never fails.
	return state.Base{}, body(writer)
}
