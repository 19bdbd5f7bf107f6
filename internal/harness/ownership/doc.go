// Package ownership has only tests. They hold the packages node, machine and client to the rule of
// docs/ownership.md: a call shares no memory with its caller.
//
// Each method that takes or returns a slice or a map has a trial here, or stands in that page's list of
// exceptions. A trial makes the call, and overwrites all that a caller can reach.
package ownership
