// Package byzantine is the season for processes that lie. docs/byzantine.md is the manual.
//
//	byzantine                   three steps, as in PBFT                       n ≥ 3f + 1
//	byzantine+fall              two steps                                     n ≥ 5f − 1, and n ≥ 4
//	byzantine=leaderless+fall   two steps, and a retry without the leader     n ≥ 5f + 1
//
// The season replaces the registers by those of register/proven, and Ω by omega/views. The broadcast gets
// tob.Wary. Consensus (Fig. 6) and leader election (Fig. 7) stay as they are.
//
// Properties: those of the three packages, for correct processes.
package byzantine
