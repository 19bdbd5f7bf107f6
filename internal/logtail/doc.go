// Package logtail keeps the last lines that the parts of a run have given to seasons.Host.Log.
//
// A simulated world has one Tail, and each seasons.Host of that world points to it. A suite calls Follow when
// it builds a part. If the run fails, its conformance.Report then adds the lines to the failure.
package logtail
