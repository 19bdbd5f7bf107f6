// Package kvtest checks engines of package kv. It also has an engine in memory, for tests of users of an
// engine.
//
//	Implements   Memory and Transactional, engines without replication; Run, a conformance suite
//	Uses         kv.Engine
//	Requests     NewMemory, NewTransactional; Run(t, open)
//	Indications  failures of t, each under the name of a property
//
// Properties that Run checks, in tests of the same names:
//
//	KE1 Versions   each change raises the version of its key, also over deletions
//	KE2 Same       a function that returns its item changes nothing; a new item with equal bytes is a change
//	KE3 Once       each of several concurrent changes is applied exactly once, and has its own result
//	KE4 Read       a read shows every change that ended before the read began
//	KE5 List       keys that exist during the whole listing are listed at least once, deleted ones never
//	KE6 Watch      see gets the items that exist when Watch is called, and every change after that
//	KE7 Context    a call whose context has ended returns the context's error and changes nothing
//	KE8 Order      changes of a key that are begun one after the other take effect in that order
//	KE10 Info      the engine reports how many keys it has, approximately
//
// A kv.Transactor has two more:
//
//	KE9 Together   no caller sees a part of a ChangeAll, and each is applied exactly once
//	KE11 Pipeline  the steps of a BeginAll take effect in their order, whichever keys they have
//
// Assumptions: the engine answers within the time that the tests have.
package kvtest
