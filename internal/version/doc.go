// Package version tells the version of the running program, for its command line, status and metrics.
package version
