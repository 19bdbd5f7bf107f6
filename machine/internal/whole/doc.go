// Package whole has the reader that Restore gets, both at a replica and in the checks of a machine.
package whole
