// Package slips has a small Durable machine, and the mistakes that authors of such machines make.
//
//	Implements   Bank, with at most one Slip; Program and List, which describe it for the checkers
//	Used by      the tests of machinetest, the kill board
package slips
