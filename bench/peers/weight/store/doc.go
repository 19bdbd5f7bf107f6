// Package store is what the two measured programs share: their arguments and their HTTP routes.
//
//	PROGRAM INDEX DIR HTTP PEER PEER PEER
//
// INDEX, from 0, is the place of the process among the peers. The process ends with its standard input.
package store
