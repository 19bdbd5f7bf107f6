// Package fulldisk words the error of a benchmark that has filled its disk.
//
// A process with a full disk advises an operator to edit its directory and to restart it. A benchmark has
// removed that directory by then, so its user needs other advice: the flags that make a run fit.
package fulldisk
