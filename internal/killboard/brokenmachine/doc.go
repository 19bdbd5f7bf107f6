// Package brokenmachine has replicated machines that are broken on purpose. Each wraps a capability of a
// sound one.
//
//	Implements   Parts, each with the properties that it violates
//	Used by      the tests of machinetest, the search, the kill board
package brokenmachine
