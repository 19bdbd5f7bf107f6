// Package calls has only tests. They hold the packages node, machine and client to three rules.
//
// Outcomes: the cause of a caller's context never passes for the outcome of a call, nor for a clean end. That
// holds for the stores too. The tests find each method that takes a context by reflection.
//
// Ownership (docs/ownership.md): a call shares no memory with its caller. Each method that takes or returns a
// slice or a map has a trial here, or stands in that page's list of exceptions. A trial makes the call, and
// overwrites all that a caller can reach.
//
// Closing: the method Close of each public type, in any package, takes a second call, and concurrent ones.
package calls
