// Package coordinator is consensus with a rotating coordinator and its own messages, for processes that crash
// and recover. It can have one of two mistakes, each of which needs four rounds to show.
//
// Round r belongs to one process, its coordinator. A proposer wakes the coordinator of a round, again and
// again by a timer. The coordinator asks a majority for their estimates, and proposes the one with the latest
// stamp. It decides when a majority has adopted that proposal. A proposer goes on to the next round after a
// suspicion or a time-out.
package coordinator
