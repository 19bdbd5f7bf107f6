// Package secretcmd is the work of "paxon secret --rotate", which replaces the secret of a running cluster.
//
// The file of a process passes four states. It has the old secret; both; both, with the new one first; and
// the new one. A process signs with the first secret of its file, and accepts all. So two processes can
// connect as long as their files are in the same state or in neighbouring ones. A machine therefore takes
// each step only when all processes have taken the one before.
//
// The file alone says how far a machine has come, so the command can be repeated. It learns the states of the
// others from the status of its own process, which has only the names of secrets.
package secretcmd
