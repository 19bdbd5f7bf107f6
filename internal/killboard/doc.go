// Package killboard runs every checker against everything that is broken on purpose: the parts in the
// galleries, which are the packages broken* below this one, and the compositions of package flawed. A checker
// that finds none of them shows nothing. A flaw that no checker finds shows what they all miss.
//
//	Uses      the suites and their galleries, flawed, sim (Run), explore, explore/setting, conformance
//	Used by   paxon killboard; no protocol package
//
// A checker kills a flaw if it finds a violation of a property that the flaw is known to break. Entries lists
// the flaws, and Run makes the Board. The checkers are:
//
//   - the layers of the suites;
//   - sim: whole random runs of a composition that contains the part;
//   - explore: a search of a composition's consensus, also beside a liar, or of CASPaxos, within small
//     bounds.
//
// To add a checker, add it to checkers, and its name to Columns.
package killboard
