// Package chapters is "Paxos step by step" without its browser. In each chapter a student breaks a simpler
// protocol, and earns the one rule that mends it.
//
//	Uses      register, consensus and seasons for the parts; sim for hosts, disks and checkers; scene
//	Used by   teach/wasm, teach/wasm/chapters, teach/page
//
//	Chapter   a protocol, a task with its goals, and the words around them
//	Handle    replays the moves of a student, and returns what the page shows
//	Record    the texts, the slides and the first screen's run, which need no engine
//
// The student is the network. A request waits on its link until a move delivers it, and its answer returns
// at once. A newer request takes the place of an older one on the same link, and of all those for earlier
// slots. Nothing is sent again, and each fsync ends before the next move. The moves are:
//
//	Ann-A       deliver Ann's request to A
//	lose-Ann-A  lose it
//	all         deliver all requests
//	round-Ann   Ann begins a higher round
//	crash-A     A crashes; restart-A starts it again
//	swap        begin again with the season Fall
//
// From the fourth chapter on, a protocol is seasons.Paxos with at most one part replaced, or with a season.
// Agreement is judged by sim.Properties. Progress is judged by replays in which the network does its best.
// Multi-Paxos is the season multi. Its reads of single slots show as part of the Promise, as in textbooks.
//
// The package must not import the catalog of seasons: its engine has a budget, which teach/browser checks.
package chapters
