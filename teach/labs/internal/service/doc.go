// Package service runs and judges the key-value store that a learner builds on the log in lab 11.
//
//	Uses      sim, seasons, tob, draw, kit
//	Used by   teach/labs/judge
//
// A run has three processes of Paxon's broadcast in a simulated world, with a learner's server on each. The
// run itself carries the messages between clients and servers. The log's payloads are only indices into a
// list of the proposals, so the log removes no duplicate for the learner.
//
// Each stage adds one kind of fault. A fault must not show in an earlier stage, or the points of a mistake
// would depend on the seed. That is why the log's own links keep their order, and why the stages from
// "Clients at once" to "Failing servers" have no Get.
//
// A run ends at its first flaw: an answer that no order of the calls explains (history.go), a call that
// never ends (stuck.go), memory that grows with the calls (memory.go), a panic, or a request that the host
// refuses. The run is then repeated with a record of its events, from which tell.go makes the verdict.
package service
