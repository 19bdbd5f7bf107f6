// Package registers is the engine of package kv over CASPaxos. The item of a key is the state of its
// register.
//
//	Implements   kv.Engine
//	Uses         node.Registers
//
// Properties: KE1 to KE8 and KE10 of package kvtest, as far as those of package caspaxos hold. A deleted item
// may be garbage-collected (§3.1). Its key then has version 0, like one that never existed. Later versions
// are still higher than all earlier ones.
//
// # Cursors of a listing
//
// Each key has a position, which is a hash of the key, and keys are listed in this order. A cursor is a
// position. It therefore means the same at all processes, whichever keys have come and gone meanwhile,
// and no process keeps any state for it.
//
// A cursor has 53 bits, so it stays exact in a client that keeps it as a float64. Among a hundred million
// keys, one pair on average shares a position. Keys with the same position are listed together.
package registers
