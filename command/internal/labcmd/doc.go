// Package labcmd does the work of paxon lab.
//
// A learner's code never runs in this program. Its files are copied into a temporary module, held to the
// laws, and linked with package judge. That program runs as a child with limits, and reports as JSON.
package labcmd
