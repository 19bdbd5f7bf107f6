// Package shape looks into the value of a program's machine, for slips that its methods do not show.
// A replica and the checks of a machine both use it.
package shape
