// Package journals checks a replicated state machine from outside. The machine is a journal: it appends each
// command with its position, time, version and term, and returns its new State.
//
//	Implements   Check and Draw of a History
//	Uses         Porcupine
//	Used by      internal/tooling/torture
//
// A History has all calls, and the whole journal of one replica at the end. That journal tells whether a
// command without an answer took effect, and where.
//
// Properties, of a history that is OK:
//
//	SM1 Same    each state that a replica showed is that of the final journal at the same position
//	SM2 Once    a command is in the journal at most once, and only if a call may have had an effect; it is
//	            there if an answer says so; all its results are equal
//	SM3 Latest  commands and reads are linearizable
//	SM4 Image   SM1, for a replica that has restored an image
//	SM6 Fenced  a term has one holder; each command of a term has the term of its job, and precedes both the
//	            commands and the jobs of later terms
//	SM7 Agreed  neither the time nor the version goes back
package journals
