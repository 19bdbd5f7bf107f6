// Package lasting keeps the warnings of a process that still hold. A line in the log tells only that a
// condition has begun. A Board has the condition until it ends, for the status and the metrics.
package lasting
