// Package tabletest checks the log of package table on rows whose stores are late and torn.
//
//	Implements   Check, the suite; Random, one run from a seed; Search, all states of a Scene
//	Uses         table.Log, conformance
//	Used by      the tests of package table, and the kill board
//
// The layers are conformance.Seeds and conformance.Exhaustive. Both check TB1 to TB4 of package table. A
// random run also checks TB5.
//
// # The model
//
// Each process has its own copy of every other row. Before each load, any number of the owner's stores
// may arrive there. A write arrives in two halves, and the first is torn. A
// crash keeps any prefix of the stores of a step.
//
// A step is one call of the log, and steps do not overlap. That loses no run: a step makes all its loads from
// other rows before its first store, which the model checks.
package tabletest
