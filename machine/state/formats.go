package state

import (
	"paxon/machine/internal/dialect"
	"paxon/tob"
)

// newCall chooses the format of the helpers for a use of the machine. It returns nil without Config.Typed.
func (a *Applier) newCall(mayBeTyped bool) *dialect.Call {
	if a.config.Typed == nil {
		return nil
	}
	return &dialect.Call{Typed: mayBeTyped && a.config.Typed()}
}

// within is guarded for a method that may use the helpers.
func (a *Applier) within(call *dialect.Call, method string, at *tob.Position, run func() error) error {
	err := guarded(method, at, func() error { return call.Run(run) })
	if call != nil && call.Used.Load() {
		a.config.Imaged(call.UsedTyped.Load())
	}
	return err
}
