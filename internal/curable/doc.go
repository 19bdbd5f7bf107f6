// Package curable tells which errors of a start may pass without an edit of the configuration.
//
// A supervisor does not restart a process that has a wrong configuration. But at a boot the clock may still
// be wrong, or a volume may not be mounted yet. The process must then fail so that it is started again.
package curable
