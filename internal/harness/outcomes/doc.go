// Package outcomes has only tests. They hold the packages node, machine and client, and the stores, to one
// rule: the cause of a caller's context never passes for the outcome of a call, nor for a clean end.
//
// The tests find each method that takes a context by reflection, so a new method needs no entry.
package outcomes
