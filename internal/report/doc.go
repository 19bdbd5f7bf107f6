// Package report has the one statement that a process makes on whether it can work. The steward, the terms of
// a machine, readiness and the status all read it, so none of them has a sign of life of its own.
//
// The package keeps the rules of a part (docs/parts.md). Its functions run on the event loop.
package report
