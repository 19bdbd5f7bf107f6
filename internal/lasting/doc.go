// Package lasting keeps the warnings of a process that still hold. A line in the log tells only that a
// condition has begun. A Board has the condition until it ends, for the status and the metrics.
//
// A Board travels with the logger of its process. So each part that can log a condition can also show it.
package lasting
