// Package logqueue puts a bounded queue in front of a logger, so that no caller waits for a writer, a hook or
// a handler.
//
//	Implements   Wrap, Own; Logger, Queue
//	Uses         any logger of logrus
//
// Properties:
//
//	LQ1 Free     a call that logs never waits for the logger behind the queue, or for its locks
//	LQ2 Order    lines are written in the order of the calls, with the time of the call
//	LQ3 Bound    the queue holds Bytes, or one line; the oldest lines are dropped for newer ones
//	LQ4 Counted  Dropped counts the lost lines, and a line in the log stands in their place
//	LQ5 Last     Drain waits for the newest lines, for 3 s at most
//	LQ6 Pipe     a line to a closed pipe does not end the program
//
// A Queue has a goroutine only while it has lines, and needs no Close.
package logqueue
