// Package shape looks into the value of a program's machine, for slips that no call of its methods would show.
// A replica and the checks of a machine both use it.
package shape
