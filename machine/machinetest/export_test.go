package machinetest

import "paxon/machine/state"

// Report is the message of Simulate, with the folder in a directory.
func (f *Failure) Report(test, parent string) string { return f.report(test, parent) }

// Refusal is the error of an incomplete program.
func Refusal[M state.Machine](p Program[M]) error { return (&subject{Program: erase(p)}).check() }
