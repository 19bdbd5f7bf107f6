//go:build !linux && !darwin

package memory

// boot is empty: this system does not name the present boot of the machine.
func boot() string { return "" }
